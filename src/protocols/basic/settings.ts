import type { Edition } from '../shared/edition.ts';

export interface BasicSettings {
  /** The version of the protocol's bug-free behaviour. Edition 1 is that of the first release. */
  readonly edition: Edition;
  /**
   * A decision is sent `once`, as in the lecture's pseudocode, or resent `until-answered`, as in
   * the lab's notes.
   */
  readonly announce: 'once' | 'until-answered';
  /**
   * Which Done values (highest applied instances) a message carries: only the sender's `own`, as
   * the MIT lab requires, or also the minimum over `all` servers.
   */
  readonly tellDone: 'own' | 'all';
}

export const DEFAULT_BASIC_SETTINGS: BasicSettings = {
  edition: 1,
  announce: 'once',
  tellDone: 'own',
};
