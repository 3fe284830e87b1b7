import type { Edition } from '../shared/edition.ts';

export interface BasicSettings {
  /** Version of the correct protocol; 1 is the behaviour of the first release. */
  readonly edition: Edition;
  /**
   * A decision is sent `once`, as in the lecture's pseudocode, or resent `until-answered`, as in
   * the lab's notes.
   */
  readonly announce: 'once' | 'until-answered';
  /**
   * Messages carry the sender's `own` Done, as the lab requires, or also the minimum over `all`
   * servers.
   */
  readonly tellDone: 'own' | 'all';
}

export const DEFAULT_BASIC_SETTINGS: BasicSettings = {
  edition: 1,
  announce: 'once',
  tellDone: 'own',
};
