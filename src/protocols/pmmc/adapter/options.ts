import * as v from 'valibot';
import type { OptionDefinitions } from '../../../cluster/optionDefinitions';
import { DEFAULT_PMMC_SETTINGS, type PmmcRoleAssignment, type PmmcSettings } from '../settings';

export interface PmmcOptions extends Pick<PmmcSettings, 'window' | 'improvements'> {
  /** The initial role assignment, by server name. An absent list means all servers. */
  readonly roles: { readonly [Role in keyof PmmcRoleAssignment]?: readonly string[] };
}

const MAX_WINDOW = 100;

export const PMMC_OPTIONS: OptionDefinitions<PmmcOptions> = {
  window: {
    default: DEFAULT_PMMC_SETTINGS.window,
    description:
      'how far ahead of the first slot not applied a replica may propose, and how many slots later a new configuration takes effect. Default: 5.',
    createSchema: ({ wholeNumber }) => wholeNumber(1, MAX_WINDOW),
  },
  roles: {
    default: {},
    description: 'who plays which role at first; a list that is absent means everybody.',
    createSchema: ({ serverLists }) => serverLists(['replicas', 'leaders', 'acceptors']),
  },
  improvements: {
    default: DEFAULT_PMMC_SETTINGS.improvements,
    description:
      'what makes the protocol practical. one-value: acceptors keep one value a slot; clearing: leaders and acceptors forget what enough replicas have applied; lease: one replica at a time answers reads by itself.',
    createSchema: () =>
      v.array(
        v.picklist(
          ['one-value', 'clearing', 'lease'],
          'expected "one-value", "clearing" or "lease"',
        ),
        'expected a list of improvements',
      ),
  },
};
