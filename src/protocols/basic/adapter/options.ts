import * as v from 'valibot';
import type { OptionDefinitions } from '../../../cluster/optionDefinitions';
import { type BasicSettings, DEFAULT_BASIC_SETTINGS } from '../settings';

export type BasicOptions = Pick<BasicSettings, 'announce' | 'tellDone'>;

export const BASIC_OPTIONS: OptionDefinitions<BasicOptions> = {
  announce: {
    default: DEFAULT_BASIC_SETTINGS.announce,
    description:
      'whether a decision is sent once (default), as in the lecture’s pseudo-code, or again until everyone has answered, as in the notes of the handout.',
    createSchema: () =>
      v.picklist(['once', 'until-answered'], 'expected "once" or "until-answered"'),
  },
  tellDone: {
    default: DEFAULT_BASIC_SETTINGS.tellDone,
    description:
      'whether a message carries its sender’s own Done (default, the lab’s rule), or what it knows of everybody’s.',
    createSchema: () => v.picklist(['own', 'all'], 'expected "own" or "all"'),
  },
};
