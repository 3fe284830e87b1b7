import type { ReactNode } from 'react';
import type { ForeignViolation } from '../../scenarios/foreign/judge';
import { sameMistakes } from '../../scenarios/foreign/sameMistake';
import { type ForeignTrace, lineName } from '../../scenarios/foreign/trace';
import type { JudgedRun } from '../../store/page/foreign';
import { saying } from '../../store/reading/words';
import { useText } from '../common/useWords';

interface Props {
  readonly run: JudgedRun;
  onGo(line: number): void;
  /** A person says that every message stands in the trace; null where lines were left out. */
  readonly onComplete: (() => void) | null;
  readonly children: ReactNode;
}

/** The first line that breaks a safety property, what it rests on, and where the same mistake is told of. */
export function ForeignVerdict({ run, onGo, onComplete, children }: Props) {
  const { trace, judgement } = run;
  const [first, ...later] = judgement.violations;
  // What may follow from a certain break is no news.
  const doubt = judgement.doubts.find(({ step }) => !first || step < first.step);
  return (
    <section
      className="foreign-verdict"
      aria-label="Verdict"
      data-broken={first !== undefined || undefined}
      data-doubtful={doubt !== undefined || undefined}
    >
      {children}
      {first ? (
        <>
          <Violation violation={first} trace={trace} onGo={onGo} />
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
                  onGo={onGo}
                />
              ))}
            </details>
          )}
        </>
      ) : (
        <p role="status">
          <strong>{`No ${trace.unit} breaks a safety property${doubt ? ' for certain' : ''}.`}</strong>{' '}
          {judged(run)}
        </p>
      )}
      {doubt && <Doubt doubt={doubt} trace={trace} onGo={onGo} onComplete={onComplete} />}
      <Untold run={run} onComplete={onComplete} />
    </section>
  );
}

interface ViolationProps {
  readonly violation: ForeignViolation;
  readonly trace: ForeignTrace;
  onGo(line: number): void;
}

function Violation({ violation, trace, onGo }: ViolationProps) {
  const text = useText();
  const { line, property, says, sentence, because } = violation;
  return (
    <div role="alert">
      <p>
        <strong>
          {text(sentence)} <span className="foreign-property">{property}</span>
        </strong>{' '}
        {text(saying(says))}{' '}
        {[line, ...because].map((told) => (
          <button key={told} type="button" className="button" onClick={() => onGo(told)}>
            Go to {lineName(trace, told)}
          </button>
        ))}
      </p>
      <SameMistakes protocol={trace.protocol} property={property} />
    </div>
  );
}

/** Stories of the bug lab; each in a tab of its own, for the trace is still needed. */
function SameMistakes({
  protocol,
  property,
}: Pick<ForeignTrace, 'protocol'> & { property: string }) {
  const text = useText();
  return (
    <p className="foreign-same">
      The rule, and the same mistake as a story:{' '}
      {sameMistakes(protocol, property).map(({ title, story }) => (
        <a key={story} href={`#scenario=${story}&view=stage`} target="_blank" rel="noreferrer">
          {text(saying(title))}
        </a>
      ))}
    </p>
  );
}

interface DoubtProps extends Omit<ViolationProps, 'violation'> {
  readonly doubt: ForeignViolation;
  readonly onComplete: Props['onComplete'];
}

/** What a log that lacks lines shows, too. */
function Doubt({ doubt, trace, onGo, onComplete }: DoubtProps) {
  const files = trace.files.length > 0 ? 'these files' : 'this file';
  const text = useText();
  return (
    <p className="foreign-doubt">
      If every message stands in {onComplete ? files : 'the lines that were read'},{' '}
      {lineName(trace, doubt.line)} breaks {doubt.property}: {text(doubt.sentence)}{' '}
      <button type="button" className="button" onClick={() => onGo(doubt.line)}>
        Go to {lineName(trace, doubt.line)}
      </button>{' '}
      {onComplete && (
        <button type="button" className="button" onClick={onComplete}>
          Every message does
        </button>
      )}
    </p>
  );
}

/** A property that no line speaks of was not kept, only not tried. */
function judged({ judgement: { verdicts } }: JudgedRun): string {
  const tried = verdicts.filter((verdict) => verdict.judged > 0).length;
  const silent = verdicts.filter(
    ({ judged, untold, doubt }) => judged + untold === 0 && !doubt,
  ).length;
  const rest = silent === 0 ? '' : `; this trace says nothing about ${silent} more`;
  return `${tried} ${tried === 1 ? 'property was' : 'properties were'} judged${rest}.`;
}

/** What rests on lines that may be missing is nobody's fault. */
function Untold({ run: { trace, judgement }, onComplete }: Pick<Props, 'run' | 'onComplete'>) {
  const text = useText();
  const untold = judgement.verdicts.filter((it) => it.judged === 0 && it.untold > 0 && !it.doubt);
  if (untold.length === 0) return null;
  return (
    <details>
      <summary>
        {untold.length === 1
          ? 'One property cannot be judged from this'
          : `${untold.length} properties cannot be judged from this`}
      </summary>
      <ul>
        {untold.map(({ property, says }) => (
          <li key={property}>
            {property}: {text(saying(says))}
          </li>
        ))}
      </ul>
      {onComplete && trace.shows !== 'all' && (
        <p>
          Lines may be missing. If none is, not even what a peer tells itself, tick the box above.
        </p>
      )}
    </details>
  );
}
