import type { Slide } from '#engine/history/slides';

/**
 * How many of a lesson's longest captions are measured to reserve space for the caption. One is not
 * enough, because line breaks decide which is tallest.
 */
const MAX_SIZING_CANDIDATES = 12;

/**
 * Returns a lesson's longest distinct captions, longest first. The caption area reserves enough
 * space for each of them.
 */
export function getLongestCaptions(slides: readonly Slide[]): readonly string[] {
  const texts = [...new Set(slides.map(({ text }) => text))];
  return texts.sort((a, b) => b.length - a.length).slice(0, MAX_SIZING_CANDIDATES);
}

/**
 * Returns the font size class for all captions of a lesson, given its captions sorted longest
 * first. It is chosen so that they take two or three lines on a projector; longer ones scroll.
 */
export function getCaptionSizeClass([longest = '']: readonly string[]):
  | 'short'
  | 'medium'
  | 'long' {
  if (longest.length <= 140) return 'short';
  return longest.length <= 280 ? 'medium' : 'long';
}
