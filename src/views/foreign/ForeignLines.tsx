import { useEffect, useRef } from 'react';
import { lineNumber } from '../../scenarios/foreign/trace';
import type { JudgedRun } from '../../store/page/foreign';
import { inMs } from '../common/inMs';
import { Region } from '../common/Region';
import { AROUND, propertiesByStep, stepInWords } from './scene';

interface Props {
  readonly run: JudgedRun;
  readonly chosen: number;
  onChoose(step: number): void;
}

/** The lines of the file in words; the chosen one in sight. */
export function ForeignLines({ run: { trace, judgement }, chosen, onChoose }: Props) {
  const here = useRef<HTMLButtonElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: another line is another button
  useEffect(() => {
    const list = here.current?.closest('ol');
    if (list && here.current) centre(list, here.current);
  }, [chosen]);
  const first = Math.max(0, chosen - AROUND);
  const shown = trace.steps.slice(first, chosen + AROUND + 1);
  // Many logs tell the second at most.
  const isTimed = new Set(shown.map(({ at }) => at)).size > Math.max(1, shown.length / 4);
  const broken = propertiesByStep(judgement.violations);
  const doubtful = propertiesByStep(judgement.doubts);
  return (
    <Region name="Lines" fixed>
      <ol className="foreign-lines" start={first + 1}>
        {shown.map((step, i) => {
          const index = first + i;
          const property = broken.get(index);
          const doubt = doubtful.get(index);
          return (
            <li key={step.line}>
              <button
                ref={index === chosen ? here : null}
                type="button"
                aria-current={index === chosen || undefined}
                data-broken={property !== undefined || undefined}
                onClick={() => onChoose(index)}
              >
                <span className="foreign-line-number">{lineNumber(trace, step.line)}</span>
                {isTimed && <span className="foreign-line-time">{inMs(step.at)}</span>}
                <span>
                  {stepInWords(trace, index)}
                  {property && <strong className="foreign-breaks">breaks {property}</strong>}
                  {doubt && <span className="foreign-breaks">may break {doubt}</span>}
                </span>
              </button>
            </li>
          );
        })}
      </ol>
    </Region>
  );
}

/** Scrolls the list alone: on a phone the verdict above it stays where it is. */
function centre(list: Element, line: Element): void {
  const [outer, inner] = [list.getBoundingClientRect(), line.getBoundingClientRect()];
  list.scrollTop += inner.top - outer.top - (outer.height - inner.height) / 2;
}
