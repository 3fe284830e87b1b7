import { Minus, Plus } from 'lucide-react';
import { useMemo, useState } from 'react';
import { Panel } from '../../page/components/Panel';
import { getCausalHistory } from '../../trace-import/causes';
import { formatLineReference } from '../../trace-import/trace';
import { Timeline } from '../../ui/diagrams/timeline/Timeline';
import type { CheckedRun } from './traceState';
import { buildTraceTimeline, getTraceArrowId, getTraceLanes } from './traceTimelineModel';
import { getConflictingSteps, getTraceArrows } from './traceViewModel';

const ZOOM_LEVELS = [0.2, 0.5, 1, 1.6];
const DEFAULT_ZOOM_LEVEL = 2;
/** More than fit at the default zoom. */
const LINE_COUNT = 60;
const LANE_HEIGHT = 62;
const VERTICAL_PADDING = 40;

interface TraceTimelineProps {
  readonly run: CheckedRun;
  /** Zero-based. */
  readonly selectedStep: number;
  onSelect(step: number): void;
}

/** The lines around the selected one, with the messages that led to it emphasized. */
export function TraceTimeline({ run, selectedStep, onSelect }: TraceTimelineProps) {
  const { trace } = run;
  const arrows = useMemo(() => getTraceArrows(trace), [trace]);
  const lanes = useMemo(() => getTraceLanes(trace), [trace]);
  const [level, setLevel] = useState(DEFAULT_ZOOM_LEVEL);
  const zoom = ZOOM_LEVELS[level] ?? 1;
  const model = useMemo(
    () => buildTraceTimeline(run, lanes, arrows, selectedStep, Math.ceil(LINE_COUNT / zoom)),
    [run, lanes, arrows, selectedStep, zoom],
  );
  const emphasized = useMemo(() => {
    const causes = new Set([
      ...getCausalHistory(trace, selectedStep),
      ...getConflictingSteps(run, selectedStep),
    ]);
    return new Set(arrows.map(getTraceArrowId).filter((id) => causes.has(id)));
  }, [trace, run, arrows, selectedStep]);
  const zoomButtons = [
    ['Zoom out', Minus, level - 1],
    ['Zoom in', Plus, level + 1],
  ] as const;
  return (
    <Panel
      name="Timeline"
      fixed
      tools={
        <div className="foreign-zoom">
          {zoomButtons.map(([name, Icon, next]) => (
            <button
              key={name}
              type="button"
              className="button button-plain"
              aria-label={name}
              disabled={ZOOM_LEVELS[next] === undefined}
              onClick={() => setLevel(next)}
            >
              <Icon size={14} aria-hidden="true" />
            </button>
          ))}
        </div>
      }
    >
      <div
        className="foreign-diagram"
        style={{ height: VERTICAL_PADDING + lanes.length * LANE_HEIGHT }}
      >
        <Timeline
          model={model}
          density="compact"
          name={describeTrace(run)}
          zoom={zoom}
          emphasized={emphasized}
          onArrowClick={onSelect}
          onStepClick={(step) => step !== null && onSelect(step)}
        />
      </div>
    </Panel>
  );
}

function describeTrace({ trace, checkResult }: CheckedRun): string {
  const first = checkResult.violations[0];
  const of = `${trace.steps.length} ${trace.unit}s of ${trace.names.join(', ')}`;
  return first ? `${of}; ${formatLineReference(trace, first.line)} breaks ${first.property}` : of;
}
