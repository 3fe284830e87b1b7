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
