import { splitHashOptions } from './urlHash.ts';

/** Whether the URL asks for the page that is meant for an iframe. */
export const hasEmbedOption = (hash: string): boolean => splitHashOptions(hash).includes('embed');

/**
 * Whether the page should download the whole site for offline use. An embed does so only if its URL
 * has the option `offline`.
 */
export const wantsOfflineCopy = (hash: string): boolean =>
  !hasEmbedOption(hash) || splitHashOptions(hash).includes('offline');

/**
 * Converts an embed's URL hash to the hash that opens the same content as a full page. The result
 * opens the presentation, unless the embed shows the sandbox.
 */
export function getFullPageHash(hash: string): string {
  const options = splitHashOptions(hash).filter(
    (option) => !/^(embed$|offline$|slides=)/.test(option),
  );
  const isSandbox = options.some((option) => /^view=(sandbox|bench)$/.test(option));
  const content = options.filter((option) => !option.startsWith('view='));
  return `#${(isSandbox ? options : ['view=stage', ...content]).join('&')}`;
}

/** Returns the raw value of the URL option `slides`, such as "3-7", or null if it is missing. */
export const getSlidesOption = (hash: string): string | null =>
  new URLSearchParams(splitHashOptions(hash).join('&')).get('slides');

/** A range of slides. Slide numbers count from 1, and both ends are included. */
export type SlideRange = readonly [first: number, last: number];

/**
 * Parses a slide range such as `3` or `3-7`. Returns an error message if the text is not a valid
 * range within `count` slides.
 */
export function parseSlideRange(text: string, count: number): SlideRange | string {
  const match = /^(\d{1,6})(?:-(\d{1,6}))?$/.exec(text);
  if (!match) return 'Expected a slide number or a range, such as 3 or 3-7.';
  const [first, last] = [Number(match[1]), Number(match[2] ?? match[1])];
  if (first > last) return 'The first slide must not come after the last.';
  if (count === 0) return 'This scenario has no slides.';
  return first < 1 || last > count ? `The slides are numbered 1 to ${count}.` : [first, last];
}
