import type { Snapshot } from '#engine/scenario/run';
import type { ClusterMessage } from '#protocols/api/world';
import type { PmmcServerState } from '#protocols/pmmc/adapter/types';
import type { PmmcRuleId } from '#protocols/pmmc/ruleDescriptions';
import { getServerData } from '#protocols/registry/serverQueries';
import { formatBallot } from '#protocols/shared/ballot';
import type { Address } from '#simulator/address';
import {
  isBallotNameHigher,
  isValueShownAs,
  type ObservedEvent,
} from '../observedEvent.testkit.ts';
import type { ClaimPhrase, SentenceClaim } from '../phrases.testkit.ts';

// Helpers for checking claims about PMMC. Messages between the roles of one server are handled
// within one event.

export type RoleClaims<Role extends string> = Readonly<
  Record<Extract<PmmcRuleId, `${Role}.${string}`>, SentenceClaim>
>;

export const singlePhraseClaim = (...phrase: ClaimPhrase): SentenceClaim => [[phrase]];

function serverIn({ world }: Snapshot, address: Address): Partial<PmmcServerState> {
  const node = world.nodes[address - 1];
  return (node?.state ?? {
    ...(node && getServerData(node)),
    leader: null,
  }) as Partial<PmmcServerState>;
}

export const getServerAfter = (seen: ObservedEvent, address = seen.node) =>
  serverIn(seen.after, address);
export const getServerBefore = (seen: ObservedEvent) => serverIn(seen.before, seen.node);

/**
 * The fields that a message is expected to have. Ballots and values are written as they appear in
 * captions.
 */
type Fields = Readonly<Record<string, string | number | boolean>>;

function carries(message: ClusterMessage, fields: Fields): boolean {
  return Object.entries(fields).every(([key, stated]) => {
    const held = (message as unknown as Record<string, never>)[key] ?? null;
    if (key === 'value') return isValueShownAs(held, String(stated));
    return key === 'ballot' || key === 'promised' ? formatBallot(held) === stated : held === stated;
  });
}

export function sendsMessage(
  seen: ObservedEvent,
  to: readonly Address[],
  kind: ClusterMessage['kind'],
  fields: Fields = {},
): boolean {
  return seen.toAll(
    kind,
    (message) => carries(message, fields),
    to.filter((one) => one !== seen.node),
  );
}

export function receivesMessage(
  seen: ObservedEvent,
  from: Address,
  kind: ClusterMessage['kind'],
  fields: Fields = {},
): boolean {
  const { received, outcome, node } = seen;
  return (
    from === node ||
    (outcome.ended?.wire.from === from && received?.kind === kind && carries(received, fields))
  );
}

/** True if the acceptor has promised this ballot or a higher one. */
export function hasPromised(seen: ObservedEvent, acceptor: Address, ballot: string): boolean {
  const followed = getServerAfter(seen, acceptor).acceptor?.context.ballot;
  return !!followed && !isBallotNameHigher(ballot, formatBallot(followed));
}

export const countPromises = (seen: ObservedEvent, ballot: string): number =>
  seen.servers.filter((one) => hasPromised(seen, one, ballot)).length;

export const getSlotOut = (seen: ObservedEvent, address = seen.node): number =>
  getServerAfter(seen, address).replica?.context.slotOut ?? 0;

/**
 * Returns the caption phrases for "slot 3" and "slots 3 to 5". Each is checked by calling `isSo`
 * with its last slot.
 */
export const slotRangePhrases = (
  isSo: (seen: ObservedEvent, last: number) => boolean,
): readonly ClaimPhrase[] => [
  ['slot {slot}', (seen, { slot }) => isSo(seen, slot)],
  ['slots {first} to {last}', (seen, { first, last }) => first < last && isSo(seen, last)],
];
