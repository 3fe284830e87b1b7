import type { RunVerdict } from '#coursework/lab-checker/verdict/verdict';
import { summarizeVerdicts } from '#coursework/lab-checker/verdict/verdictText';
import { formatThousands } from '#protocols/shared/ruleText';
import { getVerdictLabel } from './verdict/VerdictBadge.tsx';

/**
 * How many runs on each side of the selected one the picker lists. Further away, it lists only runs
 * with a violation, a warning or a failed test.
 */
const RUN_RADIUS = 100;

interface Props {
  readonly runs: readonly RunVerdict[];
  readonly shownIndex: number;
  onSelect(index: number): void;
}

export function RunSelect({ runs, shownIndex, onSelect }: Props) {
  const bad = runs.filter(
    ({ verdict, validity, testResult }) =>
      verdict === 'violation' || validity.status === 'warning' || testResult === 'failed',
  );
  const nearby = runs.slice(Math.max(0, shownIndex - RUN_RADIUS), shownIndex + RUN_RADIUS);
  const listed = [...new Set([...nearby, ...bad.slice(0, RUN_RADIUS)])];
  return (
    <nav className="trace-runs" aria-label="Runs">
      <select
        className="select"
        aria-label="Run"
        value={shownIndex}
        onChange={({ target }) => onSelect(Number(target.value))}
      >
        {listed
          .sort((a, b) => a.run - b.run)
          .map(({ run, title, verdict, violations, testResult, notes, validity }) => (
            <option key={run} value={run - 1}>
              {`Run ${run} of ${formatThousands(runs.length)}${title ? `, ${title}` : ''}: `}
              {getVerdictLabel(verdict, violations)}
              {verdict === 'ok' && notes.length > 0 && ' with a note'}
              {validity.status === 'warning' && ', validity warning'}
              {testResult && `, test ${testResult}`}
            </option>
          ))}
      </select>
      <span>{summarizeVerdicts(runs)}</span>
    </nav>
  );
}
