import type { SelectionTarget } from '../../session/queries/selectionTarget';
import type { Session } from '../../session/session';
import { type Address, formatAddress } from '../../sim/address';
import { isLinkCut } from '../../sim/links';
import { showPanel } from '../layout';
import type { PageSession } from '../pageSession';
import type { Command } from './command';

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

export const NETWORK_COMMANDS: readonly Command<null>[] = [
  {
    id: 'partition',
    label: 'Partition…',
    hint: 'Choose who can still talk to whom.',
    keys: 'p',
    isEnabled: ({ world }) => world.nodes.length > 1,
    perform: (session) => session.openForm({ kind: 'partition' }),
  },
  {
    id: 'heal',
    label: 'Heal the network',
    hint: 'Restores all links and deaf servers. Network conditions are unchanged.',
    keys: 'l',
    isEnabled: ({ world }) => world.cuts.length > 0 || world.nodes.some(({ deaf }) => deaf),
    perform: (session) => session.actions.perform({ type: 'heal' }, 'Healed the network.'),
  },
  {
    id: 'networkConditions',
    label: 'Network conditions…',
    hint: 'Delay, loss and duplication from now on.',
    keys: 'w',
    isEnabled: () => true,
    perform: (session) => session.openForm({ kind: 'networkConditions' }),
  },
];

/** Applies to any item in a diagram. */
export const SELECT_COMMAND: Command<SelectionTarget> = {
  id: 'select',
  label: 'Inspect',
  hint: 'Shows it in the inspector and highlights it in every panel.',
  keys: 'v Shift+Enter Shift+Space',
  isEnabled: () => true,
  perform(session, target) {
    session.select(target);
    if (!isPageSession(session)) return;
    const { view } = session.layout.getState();
    if (view === 'sandbox' || view === 'bench') showPanel(session.layout, 'Inspector');
  },
};

const isPageSession = (session: Session): session is PageSession => 'layout' in session;
