import {
  MESSAGE_COMMANDS,
  SELECT_COMMAND,
  SERVER_COMMANDS,
} from '../../page/commands/clusterCommands';
import type { Command } from '../../page/commands/command';
import { type DirectedLink, LINK_COMMANDS } from '../../page/commands/linkCommands';
import type { PhraseOrString } from '../../paxos/phrase';
import type { Snapshot } from '../../scenario/run';
import { getMessageTitleWithRoute } from '../../session/narration/messageTitles';
import type { Address } from '../../sim/address';
import { formatAddress } from '../../sim/address';

/**
 * The subject of a context menu, stored in an element's `data-menu` as "server:3", "message:17" or
 * "link:1-3".
 */
export type ClusterMenuTarget =
  | { readonly kind: 'server'; readonly server: Address }
  | { readonly kind: 'message'; readonly id: number }
  | { readonly kind: 'link'; readonly ends: readonly [Address, Address] };

export function readMenuTarget(element: EventTarget | null): ClusterMenuTarget | null {
  const text =
    element instanceof Element ? element.closest('[data-menu]')?.getAttribute('data-menu') : null;
  const match = /^(server|message|link):(\d+)(?:-(\d+))?$/.exec(text ?? '');
  if (!match) return null;
  const first = Number(match[2]);
  if (match[1] === 'server') return { kind: 'server', server: first };
  if (match[1] === 'message') return { kind: 'message', id: first };
  return { kind: 'link', ends: [first, Number(match[3])] };
}

export interface ClusterMenuModel {
  readonly title: PhraseOrString;
  readonly actions: readonly Command<null>[];
  /** For a server: the commands for both directions of each of its links. */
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
