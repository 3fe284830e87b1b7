import * as v from 'valibot';
import type { OptionDefinitions } from '../../api/optionDefinitions.ts';
import { type BasicSettings, DEFAULT_BASIC_SETTINGS } from '../settings.ts';

export type BasicOptions = Pick<BasicSettings, 'announce' | 'tellDone'>;

export const BASIC_OPTIONS: OptionDefinitions<BasicOptions> = {
  announce: {
    default: DEFAULT_BASIC_SETTINGS.announce,
    description:
      'whether a decision is sent once (default), as in the lecture’s pseudo-code, or retransmitted until every peer has acknowledged it, as in the handout’s notes.',
    createSchema: () =>
      v.picklist(['once', 'until-answered'], 'expected "once" or "until-answered"'),
  },
  tellDone: {
    default: DEFAULT_BASIC_SETTINGS.tellDone,
    description:
      'whether a message carries its sender’s own Done (default, the lab’s rule), or also what it knows of all peers’ Done.',
    createSchema: () => v.picklist(['own', 'all'], 'expected "own" or "all"'),
  },
};
