import { useMemo } from 'react';
import { formatLineReference } from '#coursework/lab-checker/trace';
import { getSourceLine, type OpenedTrace } from '../../services/trace/traceState.ts';
import type { ShortNames } from './model/shortNames.ts';
import { findCauses, type StepIndex } from './model/stepFilters.ts';
import { describeTraceStep } from './model/traceViewModel.ts';
import { Sentence } from './verdict/Sentence.tsx';

interface Props {
  readonly imported: OpenedTrace;
  readonly index: StepIndex;
  readonly selectedStep: number;
  readonly names: ShortNames;
  /**
   * Clears the selection, so that the view follows a watched log file again. It is given only while
   * a selected line is keeping the view from following.
   */
  readonly onFollow: (() => void) | undefined;
  onSelect(step: number): void;
}

/**
 * A panel that shows the original text of the selected log line, and the earlier lines that caused
 * it.
 */
export function TraceLineInspector({
  imported,
  index,
  names,
  selectedStep,
  onSelect,
  onFollow,
}: Props) {
  const { trace } = index;
  const causes = useMemo(() => findCauses(index, selectedStep).direct, [index, selectedStep]);
  const line = trace.steps[selectedStep]?.line ?? 0;
  const source = useMemo(
    () => (trace.unit === 'line' ? getSourceLine(imported, line) : ''),
    [imported, trace, line],
  );
  return (
    <section className="panel trace-inspector" aria-label="Inspector">
      <header className="panel-head">
        <h3>{formatLineReference(trace, line)}</h3>
        {onFollow && (
          <button type="button" className="button button-link panel-menu" onClick={onFollow}>
            Follow the log
          </button>
        )}
      </header>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls */}
      <div tabIndex={0}>
        {source && (
          <pre className="mono" translate="no">
            {source}
          </pre>
        )}
        {causes.map((step) => (
          <p key={step}>
            Follows from{' '}
            <button type="button" className="trace-link" onClick={() => onSelect(step)}>
              {formatLineReference(trace, trace.steps[step]?.line ?? 0)}
            </button>{' '}
            <Sentence text={describeTraceStep(trace, step)} names={names} />
          </p>
        ))}
      </div>
    </section>
  );
}
