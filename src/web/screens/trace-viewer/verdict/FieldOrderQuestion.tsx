import type { FieldQuestion } from '#coursework/lab-checker/structs/fieldOrders';
import { formatLineReference, type ImportedTrace } from '#coursework/lab-checker/trace';
import type { RunVerdict } from '#coursework/lab-checker/verdict/verdict';
import { TestResultBadge, VerdictBadge } from './VerdictBadge.tsx';

interface Props {
  readonly trace: ImportedTrace;
  readonly verdict: RunVerdict;
  readonly question: FieldQuestion;
  /** Called with the line of patterns that gives the chosen answer. */
  onAnswer(pattern: string): void;
}

/**
 * The verdict for a run that depends on the order of a struct's unnamed fields. It quotes one line,
 * and has a button for each way to read it.
 */
export function FieldOrderQuestion({ trace, verdict, question, onAnswer }: Props) {
  return (
    <>
      <div className="trace-findings" data-announce>
        <VerdictBadge verdict={verdict.verdict} violations={[]} />{' '}
        <p className="trace-headline">
          {question.text} <TestResultBadge result={verdict.testResult} />
        </p>
        <p>
          {`The verdict depends on it, but ${formatLineReference(trace, question.line)} prints no field names: `}
          <code translate="no">{question.quote}</code>
        </p>
      </div>
      {question.choices.map(({ label, pattern }) => (
        <p key={pattern} className="trace-choice">
          <button type="button" className="button" onClick={() => onAnswer(pattern)}>
            {label}
          </button>
          <code translate="no">{pattern}</code>
        </p>
      ))}
    </>
  );
}
