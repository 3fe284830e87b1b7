/** The sizes at which a container's layout changes. Style sheets name them like breakpoints: `@container cards (--four-cards)`. */
export const CONTAINER_SIZES = {
  /** The film keeps 71 em beside the sidebar. */
  'home-sidebar': '(width >= 90em)',
  'no-experiment-summaries': '(height < 316px)',
  'no-ninth-row': '(height < 216px)',
  'no-bugs-row': '(height < 192px)',
  'no-last-experiment': '(height < 168px)',
  'main-experiments-only': '(height < 144px)',
  'no-card-summaries': '((height < 5.2em) or (width < 90em))',
  /** The ninth card needs 6 em for its name, and 15 with the summaries. */
  'eight-cards': '((width < 92em) or ((height >= 5.2em) and (90em <= width < 119em)))',
  /** The eighth card needs 11 em for its name, and 14 with the summaries. */
  'seven-cards': '((width < 86em) or ((height >= 5.2em) and (90em <= width < 104em)))',
  'six-cards': '(width < 75em)',
  'four-cards': '(width < 66em)',
  'three-cards': '(width < 43em)',
  'no-cards': '(width < 31em)',
  'picture-with-key': '(min-width: 50em) and (min-height: 35em)',
  'slider-with-words': '(width >= 380px)',
  /** A slide is 1280 px wide, and is scaled to at most 948 px on turned paper. */
  'turned-paper': '(width < 1279px)',
  'upright-paper': '(width < 948px)',
  'narrow-vote': '(max-width: 36px)',
  'low-requests': '(min-width: 24em) and (max-height: 13em)',
  'narrow-exercise': '(width < 17em)',
  'low-figure': '(height < 21em)',
  'upright-figure': '(aspect-ratio < 1.3)',
  'narrow-figure': '(width < 38em)',
  'two-line-events': '(width < 68em)',
  'three-line-events': '(width < 40em)',
  'wide-safety': '(min-width: 640px)',
};
