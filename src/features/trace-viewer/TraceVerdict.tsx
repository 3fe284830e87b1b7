import type { ReactNode } from 'react';
import { usePhraseFormatter } from '../../page/hooks/useVocabulary';
import { toPhrase } from '../../paxos/phrase';
import type { ImportedViolation } from '../../trace-import/checkTrace';
import { findRelatedBugs } from '../../trace-import/relatedBugs';
import { formatLineReference, type ImportedTrace } from '../../trace-import/trace';
import type { CheckedRun } from './traceState';

interface Props {
  readonly run: CheckedRun;
  onGoToLine(line: number): void;
  /**
   * Called when the user confirms that the trace contains every message. Null if some lines could
   * not be parsed.
   */
  readonly onDeclareComplete: (() => void) | null;
  readonly children: ReactNode;
}

/** The first safety violation, the lines it depends on, and lessons about the same mistake. */
export function TraceVerdict({ run, onGoToLine, onDeclareComplete, children }: Props) {
  const { trace, checkResult } = run;
  const [first, ...later] = checkResult.violations;
  // A possible violation after a certain one may be only its consequence.
  const possibleViolation = checkResult.possibleViolations.find(
    ({ step }) => !first || step < first.step,
  );
  return (
    <section
      className="foreign-verdict"
      aria-label="Verdict"
      data-broken={first !== undefined || undefined}
      data-doubtful={possibleViolation !== undefined || undefined}
    >
      {children}
      {first ? (
        <>
          <Violation violation={first} trace={trace} onGoToLine={onGoToLine} />
          {later.length > 0 && (
            <details>
              <summary>
                {later.length === 1
                  ? 'One more property is'
                  : `${later.length} more properties are`}{' '}
                broken later
              </summary>
              {later.map((violation) => (
                <Violation
                  key={violation.property}
                  violation={violation}
                  trace={trace}
                  onGoToLine={onGoToLine}
                />
              ))}
            </details>
          )}
        </>
      ) : (
        <p role="status">
          <strong>{`No ${trace.unit} breaks a safety property${possibleViolation ? ' for certain' : ''}.`}</strong>{' '}
          {describeCheckedProperties(run)}
        </p>
      )}
      {possibleViolation && (
        <PossibleViolation
          doubt={possibleViolation}
          trace={trace}
          onGoToLine={onGoToLine}
          onDeclareComplete={onDeclareComplete}
        />
      )}
      <UncheckableProperties run={run} onDeclareComplete={onDeclareComplete} />
    </section>
  );
}

interface ViolationProps {
  readonly violation: ImportedViolation;
  readonly trace: ImportedTrace;
  onGoToLine(line: number): void;
}

function Violation({ violation, trace, onGoToLine }: ViolationProps) {
  const text = usePhraseFormatter();
  const { line, property, says, sentence, because } = violation;
  return (
    <div role="alert">
      <p>
        <strong>
          {text(sentence)} <span className="foreign-property">{property}</span>
        </strong>{' '}
        {text(toPhrase(says))}{' '}
        {[line, ...because].map((lineNumber) => (
          <button
            key={lineNumber}
            type="button"
            className="button"
            onClick={() => onGoToLine(lineNumber)}
          >
            Go to {formatLineReference(trace, lineNumber)}
          </button>
        ))}
      </p>
      <RelatedBugLessons protocol={trace.protocol} property={property} />
    </div>
  );
}

/** Links to bug lessons. They open in new tabs, so that the trace stays open. */
function RelatedBugLessons({
  protocol,
  property,
}: Pick<ImportedTrace, 'protocol'> & { property: string }) {
  const text = usePhraseFormatter();
  return (
    <p className="foreign-same">
      The rule, and the same mistake as a lesson:{' '}
      {findRelatedBugs(protocol, property).map(({ title, lesson }) => (
        <a key={lesson} href={`#scenario=${lesson}&view=stage`} target="_blank" rel="noreferrer">
          {text(toPhrase(title))}
        </a>
      ))}
    </p>
  );
}

interface PossibleViolationProps extends Omit<ViolationProps, 'violation'> {
  readonly doubt: ImportedViolation;
  readonly onDeclareComplete: Props['onDeclareComplete'];
}

/** A violation that could also be explained by missing log lines. */
function PossibleViolation({
  doubt: possibleViolation,
  trace,
  onGoToLine,
  onDeclareComplete,
}: PossibleViolationProps) {
  const files = trace.files.length > 0 ? 'these files' : 'this file';
  const text = usePhraseFormatter();
  return (
    <p className="foreign-doubt">
      If every message stands in {onDeclareComplete ? files : 'the lines that were read'},{' '}
      {formatLineReference(trace, possibleViolation.line)} breaks {possibleViolation.property}:{' '}
      {text(possibleViolation.sentence)}{' '}
      <button type="button" className="button" onClick={() => onGoToLine(possibleViolation.line)}>
        Go to {formatLineReference(trace, possibleViolation.line)}
      </button>{' '}
      {onDeclareComplete && (
        <button type="button" className="button" onClick={onDeclareComplete}>
          Every message does
        </button>
      )}
    </p>
  );
}

/** A property that no line exercises is reported as untested, not as satisfied. */
function describeCheckedProperties({ checkResult: { verdicts } }: CheckedRun): string {
  const checkedCount = verdicts.filter((verdict) => verdict.judged > 0).length;
  const unexercised = verdicts.filter(
    ({ judged: describeCheckedProperties, untold, doubt: possibleViolation }) =>
      describeCheckedProperties + untold === 0 && !possibleViolation,
  ).length;
  const rest = unexercised === 0 ? '' : `; this trace says nothing about ${unexercised} more`;
  return `${checkedCount} ${checkedCount === 1 ? 'property was' : 'properties were'} checked${rest}.`;
}

/** Properties that depend on lines that may be missing. They do not count as violations. */
function UncheckableProperties({
  run: { trace, checkResult },
  onDeclareComplete,
}: Pick<Props, 'run' | 'onDeclareComplete'>) {
  const text = usePhraseFormatter();
  const untold = checkResult.verdicts.filter((it) => it.judged === 0 && it.untold > 0 && !it.doubt);
  if (untold.length === 0) return null;
  return (
    <details>
      <summary>
        {untold.length === 1
          ? 'One property cannot be checked from this'
          : `${untold.length} properties cannot be checked from this`}
      </summary>
      <ul>
        {untold.map(({ property, says }) => (
          <li key={property}>
            {property}: {text(toPhrase(says))}
          </li>
        ))}
      </ul>
      {onDeclareComplete && trace.shows !== 'all' && (
        <p>
          Lines may be missing. If none is, not even what a peer tells itself, tick the box above.
        </p>
      )}
    </details>
  );
}
