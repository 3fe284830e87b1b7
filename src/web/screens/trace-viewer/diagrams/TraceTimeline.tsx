import { useMemo } from 'react';
import type { CheckedRun } from '#coursework/lab-checker/verdict/verdictText';
import { useElementSize } from '../../../design-system/useElementSize.ts';
import { Timeline } from '../../../diagrams/timeline/view/Timeline.tsx';
import type { ShortNames } from '../model/shortNames.ts';
import {
  findCauses,
  type StepIndex,
  selectExplainingSteps,
  sliceAround,
} from '../model/stepFilters.ts';
import { buildTraceTimeline, getTraceLanes } from '../model/traceTimelineModel.ts';

/**
 * How many steps before the selected one the timeline gets. This is more than fit at the default
 * zoom.
 */
const STEPS_BEFORE = 60;
const STEPS_AFTER = 4;
/** The width, in px, that each step needs for its label when the timeline explains a violation. */
const STEP_WIDTH = 80;
const LANE_HEIGHT = 48;
const VERTICAL_PADDING = 40;

interface Props {
  readonly run: CheckedRun;
  readonly index: StepIndex;
  readonly names: ShortNames;
  readonly visible: readonly number[];
  /**
   * The steps cited by the violation that is being explained. It is empty if no violation is being
   * explained.
   */
  readonly cited: readonly number[];
  readonly selectedStep: number;
  readonly zoom: number;
  onSelect(step: number): void;
}

/**
 * The timeline of an imported log. It draws the steps that explain a violation, or else the steps
 * around the selected line.
 */
export function TraceTimeline({
  run,
  index,
  names,
  visible,
  cited,
  selectedStep,
  zoom,
  onSelect,
}: Props) {
  const { trace } = run;
  const [ref, { width }] = useElementSize<HTMLDivElement>();
  const lanes = useMemo(() => getTraceLanes(trace, names), [trace, names]);
  const { model, emphasizedArrows } = useMemo(() => {
    const count = Math.floor(width / STEP_WIDTH / zoom);
    const steps =
      cited.length > 0
        ? selectExplainingSteps(index, visible, cited, count)
        : sliceAround(visible, selectedStep, Math.ceil(STEPS_BEFORE / zoom), STEPS_AFTER);
    const drawn = [...new Set([...steps, selectedStep])].sort((a, b) => a - b);
    const emphasized = cited.length > 0 ? cited : findCauses(index, selectedStep).all;
    return buildTraceTimeline(run, names, lanes, {
      visible,
      drawn,
      selectedStep,
      cited,
      emphasized,
    });
  }, [run, index, names, lanes, visible, cited, selectedStep, width, zoom]);
  return (
    <div
      ref={ref}
      className="trace-timeline"
      style={{ minHeight: VERTICAL_PADDING + lanes.length * LANE_HEIGHT }}
    >
      <Timeline
        hidesTokens
        model={model}
        density="compact"
        name={`Messages between ${trace.names.join(', ')}`}
        description={model.markers.map(({ label }) => label).join('; ')}
        zoom={zoom}
        emphasized={emphasizedArrows}
        onArrowSelect={onSelect}
        onStepClick={(step) => step !== null && onSelect(step)}
      />
    </div>
  );
}
