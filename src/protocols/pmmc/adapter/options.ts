import * as v from 'valibot';
import type { OptionDefinitions } from '../../api/optionDefinitions.ts';
import { DEFAULT_PMMC_SETTINGS, type PmmcRoleAssignment, type PmmcSettings } from '../settings.ts';

export interface PmmcOptions extends Pick<PmmcSettings, 'window' | 'improvements' | 'monitor'> {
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
    description: 'the initial roles of the servers; an omitted list means all servers.',
    createSchema: ({ serverLists }) => serverLists(['replicas', 'leaders', 'acceptors']),
  },
  improvements: {
    default: DEFAULT_PMMC_SETTINGS.improvements,
    description:
      'the paper’s optimizations. one-value: acceptors keep one value per slot; clearing: leaders and acceptors garbage-collect what enough replicas have applied; lease: one replica at a time answers reads locally.',
    createSchema: () =>
      v.array(
        v.picklist(
          ['one-value', 'clearing', 'lease'],
          'expected "one-value", "clearing" or "lease"',
        ),
        'expected a list of improvements',
      ),
  },
  monitor: {
    default: DEFAULT_PMMC_SETTINGS.monitor,
    description:
      'whom a waiting leader pings. preempted (default): the leader that preempted it; promised: it changes to the owner of any higher ballot that its server’s acceptor promises, so that a crash usually elects only one leader.',
    createSchema: () => v.picklist(['preempted', 'promised'], 'expected "preempted" or "promised"'),
  },
};
