/** How messages are drawn: one element each, one path per kind, or only as counts. */
export type DetailLevel = 'elements' | 'paths' | 'density';

const MAX_ELEMENTS = 150;
const MAX_LINES = 2_000;
/**
 * Returning to more detail requires this fraction of the limit, so that the diagram does not
 * flicker at the threshold.
 */
const HYSTERESIS_RATIO = 0.8;

/** `count` is the number of visible messages. */
export function chooseDetailLevel(count: number, previous: DetailLevel): DetailLevel {
  if (count > MAX_LINES * (previous === 'density' ? HYSTERESIS_RATIO : 1)) return 'density';
  if (count > MAX_ELEMENTS * (previous === 'elements' ? 1 : HYSTERESIS_RATIO)) return 'paths';
  return 'elements';
}
