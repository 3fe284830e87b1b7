import type { ReactElement } from 'react';
import type { TestResult } from '#coursework/lab-checker/lines/testOutput';
import type { Verdict } from '#coursework/lab-checker/verdict/verdict';
import { getViolationKind } from '#coursework/lab-checker/verdict/violationKinds';
import { VIOLATION_TITLES } from '#protocols/api/properties/property';

const LABELS = { ...VIOLATION_TITLES, inconclusive: 'Inconclusive', ok: 'OK' };

interface Props {
  readonly verdict: Verdict;
  readonly violations: readonly { readonly property: string }[];
}

const getLook = (verdict: Verdict, violations: Props['violations']) =>
  verdict === 'violation' ? getViolationKind(...violations) : verdict;

export const getVerdictLabel = (verdict: Verdict, violations: Props['violations']): string =>
  LABELS[getLook(verdict, violations)];

export function VerdictBadge({ verdict, violations }: Props): ReactElement {
  const look = getLook(verdict, violations);
  return (
    <strong className="verdict-badge" data-verdict={look}>
      {LABELS[look]}
    </strong>
  );
}

/**
 * The *Warning* badge, for a finding that does not change the verdict. It has the same colours as
 * the badge for a broken rule.
 */
export function WarningBadge(): ReactElement {
  return (
    <strong className="verdict-badge" data-verdict="rule">
      Warning
    </strong>
  );
}

/**
 * A badge that shows whether the student's own test passed or failed. That result is independent of
 * our verdict.
 */
export function TestResultBadge({
  result,
}: {
  readonly result: TestResult | null;
}): ReactElement | null {
  return result && <small className="test-result" data-result={result}>{`test ${result}`}</small>;
}
