import { isJsonEqual } from '#lib/json';
import { comparePositions, type DraftStop, isDraftQuestion } from '../../history/lessonDraft.ts';
import type { DrawingKeys, Scenario, Step } from '../../scenario/format/index.ts';
import type { RunOutline } from '../lesson/runOutline.ts';
import { resolveSlideOptions, type SlideOptions } from '../lesson/slideOptions.ts';

/** A lesson that is being edited in the lesson editor. */
export interface EditedLesson {
  /** The scenario that supplies the cluster and the playback settings. Its script is not used. */
  readonly scenario: Scenario;
  /** The lesson's slides and questions, in order. */
  readonly stops: readonly DraftStop[];
  readonly outline: RunOutline;
}

/**
 * Returns the drawing options that the slide or question at `index` will have once the lesson is
 * saved.
 */
export function resolveDraftOptions(
  { scenario, stops, outline }: EditedLesson,
  index: number,
): SlideOptions {
  const script = stops.map(
    (arg): Step => (isDraftQuestion(arg) ? { verb: 'ask', arg } : { verb: 'say', arg }),
  );
  const slide = script.slice(0, index + 1).filter(({ verb }) => verb === 'say').length - 1;
  const stop = stops[index];
  const question = stop && isDraftQuestion(stop) ? { ...stop, step: index } : null;
  return resolveSlideOptions({ ...scenario, script }, { slide, question }, outline);
}

function getInheritedKeys(stops: readonly DraftStop[], stop: DraftStop): DrawingKeys {
  if (!isDraftQuestion(stop)) return {};
  const {
    point = [],
    draw = [],
    hide = [],
  }: DrawingKeys = stops.findLast(
    (one) => !isDraftQuestion(one) && comparePositions(one, stop) < 0,
  ) ?? {};
  // As the question's own target, a chosen value would give the answer away.
  return { point: point.filter((target) => !('chosen' in target)), draw, hide };
}

/**
 * Returns the `point`, `draw` and `hide` lists that apply to a slide or question. A question
 * inherits any list that it does not set from the slide before it.
 */
export function getStopKeys(stops: readonly DraftStop[], stop: DraftStop): Required<DrawingKeys> {
  const { point = [], draw = [], hide = [] } = { ...getInheritedKeys(stops, stop), ...stop };
  return { point, draw, hide };
}

/**
 * Returns a slide or question with changed `point`, `draw` or `hide` lists. A list that equals the
 * default is removed, so that a question keeps inheriting it from its slide.
 */
export function withStopKeys<T extends DraftStop>(
  stops: readonly DraftStop[],
  stop: T,
  changes: DrawingKeys,
): T {
  const inherited = getInheritedKeys(stops, stop);
  const changed = { ...stop, ...changes };
  for (const key of ['point', 'draw', 'hide'] as const)
    if (changes[key] && isJsonEqual(changes[key], inherited[key] ?? [])) delete changed[key];
  return changed;
}
