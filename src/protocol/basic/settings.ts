import type { Edition } from '../edition';

/** How a cluster of the library's peers is set up. */
export interface Settings {
  /** Which edition of the right rules; 1 is what the first release did. */
  readonly edition: Edition;
  /** A decision is sent `once`, as in the lecture's pseudo-code, or again `until-answered`, as in the lab's notes. */
  readonly announce: 'once' | 'until-answered';
  /** A message carries its sender's `own` Done, as the lab asks, or also what `all` are known to be done with. */
  readonly tellDone: 'own' | 'all';
}

export const DEFAULT_SETTINGS: Settings = { edition: 1, announce: 'once', tellDone: 'own' };
