import { useEffect, useRef } from 'react';
import { Panel } from '../../page/components/Panel';
import { getLineNumberInFile } from '../../trace-import/trace';
import { formatMs } from '../../ui/formatMs';
import type { CheckedRun } from './traceState';
import { describeTraceStep, groupPropertiesByStep, VISIBLE_LINE_RADIUS } from './traceViewModel';

interface Props {
  readonly run: CheckedRun;
  readonly selectedStep: number;
  onSelect(step: number): void;
}

/** Describes the trace's lines, keeping the selected one in view. */
export function TraceLineList({ run: { trace, checkResult }, selectedStep, onSelect }: Props) {
  const selectedRef = useRef<HTMLButtonElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the ref moves when the selection changes
  useEffect(() => {
    const list = selectedRef.current?.closest('ol');
    if (list && selectedRef.current) scrollToCenter(list, selectedRef.current);
  }, [selectedStep]);
  const first = Math.max(0, selectedStep - VISIBLE_LINE_RADIUS);
  const shown = trace.steps.slice(first, selectedStep + VISIBLE_LINE_RADIUS + 1);
  // Many logs have timestamps with a resolution of one second or worse.
  const isTimed = new Set(shown.map(({ at }) => at)).size > Math.max(1, shown.length / 4);
  const broken = groupPropertiesByStep(checkResult.violations);
  const possibleByStep = groupPropertiesByStep(checkResult.possibleViolations);
  return (
    <Panel name="Lines" fixed>
      <ol className="foreign-lines" start={first + 1}>
        {shown.map((step, i) => {
          const index = first + i;
          const property = broken.get(index);
          const possibleViolation = possibleByStep.get(index);
          return (
            <li key={step.line}>
              <button
                ref={index === selectedStep ? selectedRef : null}
                type="button"
                aria-current={index === selectedStep || undefined}
                data-broken={property !== undefined || undefined}
                onClick={() => onSelect(index)}
              >
                <span className="foreign-line-number">{getLineNumberInFile(trace, step.line)}</span>
                {isTimed && <span className="foreign-line-time">{formatMs(step.at)}</span>}
                <span>
                  {describeTraceStep(trace, index)}
                  {property && <strong className="foreign-breaks">breaks {property}</strong>}
                  {possibleViolation && (
                    <span className="foreign-breaks">may break {possibleViolation}</span>
                  )}
                </span>
              </button>
            </li>
          );
        })}
      </ol>
    </Panel>
  );
}

/** Scrolls only the list, so that on a phone the verdict above it stays in place. */
function scrollToCenter(list: Element, line: Element): void {
  const [outer, inner] = [list.getBoundingClientRect(), line.getBoundingClientRect()];
  list.scrollTop += inner.top - outer.top - (outer.height - inner.height) / 2;
}
