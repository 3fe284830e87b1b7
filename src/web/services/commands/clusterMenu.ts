import type { Snapshot } from '#engine/scenario/run';
import { getMessageTitleWithRoute } from '#engine/snapshot/messageTitles';
import type { PhraseOrString } from '#protocols/shared/phrase';
import type { Address } from '#simulator/address';
import { formatAddress } from '#simulator/address';
import type { ClusterMenuTarget } from '../../diagrams/cluster/view/menuTarget.ts';
import { MESSAGE_COMMANDS, SELECT_COMMAND, SERVER_COMMANDS } from './clusterCommands.ts';
import type { Command } from './command.ts';
import { type DirectedLink, LINK_COMMANDS } from './linkCommands.ts';

export interface ClusterMenuModel {
  readonly title: PhraseOrString;
  readonly actions: readonly Command<null>[];
  /**
   * In a server's context menu, the commands that cut or heal each direction of each of its links.
   * It is empty in other menus.
   */
  readonly links: readonly Command<null>[];
}

export function getClusterMenu(target: ClusterMenuTarget, snapshot: Snapshot): ClusterMenuModel {
  const { world } = snapshot;
  switch (target.kind) {
    case 'server': {
      const { server } = target;
      const others = world.nodes
        .map(({ address }) => address)
        .filter((address) => address !== server);
      const actions = [
        ...bindTarget(SERVER_COMMANDS, server),
        ...bindTarget([SELECT_COMMAND], target),
      ];
      return {
        title: formatAddress(server),
        actions,
        links: others.flatMap((other) => linkActions(server, other)),
      };
    }
    case 'message': {
      const envelope = [...world.wires, ...world.held].find(({ id }) => id === target.id);
      const title = envelope
        ? getMessageTitleWithRoute(envelope)
        : 'This message is no longer in flight';
      return {
        title,
        actions: [
          ...bindTarget(MESSAGE_COMMANDS, target.id),
          ...bindTarget([SELECT_COMMAND], target),
        ],
        links: [],
      };
    }
    case 'link': {
      const [a, b] = target.ends;
      return {
        title: `The link ${formatAddress(a)} – ${formatAddress(b)}`,
        actions: linkActions(a, b),
        links: [],
      };
    }
  }
}

/** Commands for both directions of a link, labelled with the direction. */
function linkActions(a: Address, b: Address): Command<null>[] {
  const directions: DirectedLink[] = [
    { from: a, to: b },
    { from: b, to: a },
  ];
  return directions.flatMap((direction) =>
    bindTarget(LINK_COMMANDS, direction).map((action) => ({
      ...action,
      id: `${action.id} ${direction.from}-${direction.to}`,
      label: `${action.label} ${formatAddress(direction.from)} → ${formatAddress(direction.to)}`,
    })),
  );
}

function bindTarget<T>(actions: readonly Command<T>[], target: T): Command<null>[] {
  return actions.map((action) => ({
    ...action,
    isEnabled: (snapshot) => action.isEnabled(snapshot, target),
    perform: (session) => action.perform(session, target),
  }));
}
