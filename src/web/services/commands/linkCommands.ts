import { type Address, formatAddress } from '#simulator/address';
import { isLinkCut } from '#simulator/links';
import type { Command } from './command.ts';

export interface DirectedLink {
  readonly from: Address;
  readonly to: Address;
}

/** Commands for one direction of a link. */
export const LINK_COMMANDS: readonly Command<DirectedLink>[] = [
  {
    id: 'cut',
    label: 'Cut',
    hint: 'From now on, messages in this direction are dropped.',
    isEnabled: ({ world }, { from, to }) => !isLinkCut(world.cuts, from, to),
    perform: (session, link) =>
      session.actions.perform(
        { type: 'cut', link },
        `Cut the link from ${formatAddress(link.from)} to ${formatAddress(link.to)}.`,
      ),
  },
  {
    id: 'mend',
    label: 'Heal',
    hint: 'Messages in this direction are delivered again.',
    isEnabled: ({ world }, { from, to }) => isLinkCut(world.cuts, from, to),
    perform: (session, link) =>
      session.actions.perform(
        { type: 'mend', link },
        `Healed the link from ${formatAddress(link.from)} to ${formatAddress(link.to)}.`,
      ),
  },
];
