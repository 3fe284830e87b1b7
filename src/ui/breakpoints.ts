/**
 * The window sizes at which a layout changes, as media queries. Style sheets write them as custom
 * media: `@media (--small-phone)`.
 */
export const BREAKPOINTS = {
  'small-phone': '(max-width: 379px)',
  phone: '(max-width: 540px)',
  'three-row-dock': '(max-width: 639px)',
  narrow: '(max-width: 760px)',
  medium: '(max-width: 900px)',
  'two-row-toolbar': '(max-width: 999px)',
  wide: '(min-width: 1100px)',
  laptop: '(min-width: 1260px)',
  roomy: '(min-width: 1340px) and (min-height: 640px)',
  'very-wide': '(min-width: 1800px)',
  low: '(max-height: 419px)',
  short: '(max-height: 560px)',
  tall: '(min-height: 841px)',
  portrait: '(max-aspect-ratio: 3 / 4)',
  landscape: '(min-aspect-ratio: 6 / 5)',
} as const;

/** Likewise for containers, which may also use the names above: `@container cards (--four-cards)`. */
export const CONTAINER_SIZES = {
  /** The film keeps 71 em beside the sidebar. */
  'home-sidebar': '(width >= 90em)',
  'no-experiment-summaries': '(height < 234px)',
  'main-experiments-only': '(height < 156px)',
  'no-card-summaries': '((height < 5.2em) or (width < 80em))',
  'four-cards': '(width < 66em)',
  'three-cards': '(width < 43em)',
  'no-cards': '(width < 31em)',
  'narrow-cluster': '(max-width: 52em)',
  'low-cluster': '(max-height: 32em)',
  'wide-events': '(min-width: 30em)',
  'narrow-vote': '(max-width: 36px)',
  'low-requests': '(min-width: 24em) and (max-height: 13em)',
  'narrow-requests': '(max-width: 17em) and (min-height: 15em)',
  'low-figure': '(height < 21em)',
  'upright-figure': '(aspect-ratio < 1.3)',
  'narrow-figure': '(width < 38em)',
  'two-line-events': '(width < 820px)',
  'three-line-events': '(width < 480px)',
  'wide-safety': '(min-width: 640px)',
} as const;
