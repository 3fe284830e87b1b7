import { type LayoutOptions, layoutInFrame, layoutTimeline, type TimelineLayout } from './layout';
import type { TimelineModel } from './model';

/** Consecutive views of one run, each of which goes further than the one before. */
export interface TimelineSeries {
  readonly length: number;
  /** The view at `index`, with everything since the view `first` as its topic. */
  getModel(index: number, first: number): TimelineModel;
  /** Whether the view is to be compared with the one before, as an answer is with its question. */
  isPaired(index: number): boolean;
}

/** The share of the width that a view must fill, if it leaves the rest for later views. */
const MIN_FILL = 0.4;
/** To share a window with its answer, a question gives up all but this many of its messages. */
const MIN_PAIRED_ARROWS = 2;

/**
 * The layout of each view. As many views as fit share the window and scale of the last of them,
 * so that what they have in common does not move.
 */
export function layoutSeries(series: TimelineSeries, options: LayoutOptions): TimelineLayout[] {
  /** The layouts of the longest group that begins at `first` and ends before `end`. */
  function layoutGroup(first: number, end: number): TimelineLayout[] {
    const opening = series.getModel(first, first);
    const alone = layoutTimeline(opening, options);
    const needed = Math.max(alone.model.firstStep, alone.getFirstStepFrom(opening.topicStep ?? 0));
    const essential = alone.arrows.at(-MIN_PAIRED_ARROWS)?.arrow.sent.step ?? needed;
    const models = [opening];
    let group = [alone];
    for (let last = first + 1; last < end; last++) {
      const model = series.getModel(last, first);
      const frame = layoutTimeline(model, options);
      const isPair = last === first + 1 && series.isPaired(last);
      if (frame.model.firstStep > (isPair ? Math.max(needed, essential) : needed)) break;
      const earlier = models.flatMap((one) => layoutInFrame(one, frame, options) ?? []);
      const fill = (earlier[0]?.getEdgeAfter(Infinity) ?? 0) / options.width;
      if (earlier.length < models.length || (fill < MIN_FILL && !isPair)) break;
      models.push(model);
      group = [...earlier, frame];
    }
    return group;
  }

  const layouts: TimelineLayout[] = [];
  while (layouts.length < series.length) {
    const first = layouts.length;
    const group = layoutGroup(first, series.length);
    const next = first + group.length;
    const splitsPair = group.length > 1 && next < series.length && series.isPaired(next);
    const endsEarlier = splitsPair && layoutGroup(next - 1, next + 1).length === 2;
    layouts.push(...(endsEarlier ? layoutGroup(first, next - 1) : group));
  }
  return layouts;
}
