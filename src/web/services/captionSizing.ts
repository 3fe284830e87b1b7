import type { Slide } from '#engine/history/slides';

/** Several texts are measured, because line breaks decide which one is tallest. */
const MAX_SIZING_CANDIDATES = 12;

/** A lesson's longest distinct captions. Space is reserved for all of them. */
export function getLongestCaptions(slides: readonly Slide[]): readonly string[] {
  const texts = [...new Set(slides.map(({ text }) => text))];
  return texts.sort((a, b) => b.length - a.length).slice(0, MAX_SIZING_CANDIDATES);
}

/**
 * One font size for all captions of a lesson, chosen so that they take two or three lines on a
 * projector. Long ones scroll.
 */
export function getCaptionSizeClass([longest = '']: readonly string[]):
  | 'short'
  | 'medium'
  | 'long' {
  if (longest.length <= 140) return 'short';
  return longest.length <= 280 ? 'medium' : 'long';
}
