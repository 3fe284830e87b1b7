import { isJsonEqual } from '#lib/json';
import { comparePositions, type DraftStop, isDraftQuestion } from '../../history/lessonDraft.ts';
import type { DrawingKeys, Scenario, Step } from '../../scenario/format/index.ts';
import type { RunOutline } from '../lesson/runOutline.ts';
import { resolveSlideOptions, type SlideOptions } from '../lesson/slideOptions.ts';

/** A lesson as it is in the editor. */
export interface EditedLesson {
  /** Supplies the cluster and the playback settings. Its script is not used. */
  readonly scenario: Scenario;
  /** In order. */
  readonly stops: readonly DraftStop[];
  readonly outline: RunOutline;
}

/** What one of the stops will draw once the lesson is saved. */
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

/** The keys that apply at a stop. A question starts from those of its slide. */
export function getStopKeys(stops: readonly DraftStop[], stop: DraftStop): Required<DrawingKeys> {
  const { point = [], draw = [], hide = [] } = { ...getInheritedKeys(stops, stop), ...stop };
  return { point, draw, hide };
}

/** Omits a key that makes no difference, so that a question goes on following its slide. */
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
