/*
 * Queries on the state of a run that chooses only a single value, such as the *Be the network*
 * game.
 */

import type { SlotState } from '#protocols/api/protocol';
import type { ClusterCall, ClusterMessage } from '#protocols/api/world';
import { getSlotState, isProposingInSlot } from '#protocols/registry/serverQueries';
import { type PhraseOrString, phrase } from '#protocols/shared/phrase';
import type { PreferredVocabulary } from '#protocols/shared/vocabulary';
import { type Address, formatAddress } from '#simulator/address';
import type { UntimedEvent } from '#simulator/events';
import { type Envelope, findServer } from '#simulator/world';
import type { Snapshot } from '../scenario/run.ts';
import { getServerData } from './logCells.ts';
import { getMessageTitle } from './messageTitles.ts';

/** The Paxos instance that is used in a run that chooses only a single value. */
export const ONLY_SLOT = 0;

/** The value that each server proposes as its own, in the order of the servers' addresses. */
const OWN_VALUES = ['apple', 'banana', 'cherry', 'date', 'fig'];

const UNTOUCHED: SlotState = { promised: null, vote: null, decided: null };

/**
 * Returns a server's promise, vote and decision in the run's only instance. For a crashed server,
 * they are read from its disk.
 */
export const getAcceptorState = (snapshot: Snapshot, server: Address): SlotState =>
  getSlotState(getServerData(snapshot, server), ONLY_SLOT) ?? UNTOUCHED;

export const haveAllDecided = (snapshot: Snapshot): boolean =>
  snapshot.world.nodes.every(({ address }) => getAcceptorState(snapshot, address).decided !== null);

export const listWaitingMessages = ({ world }: Snapshot): readonly Envelope<ClusterMessage>[] => [
  ...world.wires,
  ...world.held,
];

/**
 * Returns the label of a message that has not been delivered yet, such as "prepare 1.S1, S1 to S2".
 */
export const nameWaitingMessage = ({
  message,
  from,
  to,
}: Envelope<ClusterMessage>): PhraseOrString =>
  phrase`${getMessageTitle(message)}, ${formatAddress(from)} to ${formatAddress(to)}`;

/**
 * Describes how a server would begin its next ballot if the user asked it to: the event to apply,
 * and the value that it would propose.
 */
export interface NextBallot {
  readonly server: Address;
  /**
   * The value that the server would propose. It is null if the server is already proposing, in
   * which case the new ballot is a retry.
   */
  readonly value: string | null;
  readonly event: UntimedEvent<ClusterCall>;
  /**
   * Why the server cannot begin a ballot, as a phrase such as "is down". It is null if the server
   * can.
   */
  readonly obstacle: string | null;
}

export function getNextBallot(
  snapshot: Snapshot,
  server: Address,
  vocabulary: PreferredVocabulary = 'papers',
): NextBallot {
  const { world } = snapshot;
  const state = findServer(world, server)?.state;
  const obstacle = findObstacle(snapshot, server, vocabulary);
  if (!state || !isProposingInSlot(state, ONLY_SLOT)) {
    const value = OWN_VALUES[server - 1] as string;
    const request = { type: 'start', seq: ONLY_SLOT, value } as const;
    return { server, value, event: { type: 'call', node: server, request }, obstacle };
  }
  // Without clients, a server has no timer but its proposer's. A bug may have left even that unset.
  const timer = world.timers.find(({ node }) => node === server);
  return {
    server,
    value: null,
    event: { type: 'fire', node: server, timer: timer?.name ?? '' },
    obstacle: obstacle ?? (timer ? null : 'has no timer'),
  };
}

/**
 * The phrase for a server that has decided, in each vocabulary. DSLabs says "chosen" for "decided",
 * but "has chosen" would suggest that the server picked the value.
 */
const HAS_DECIDED: Readonly<Record<PreferredVocabulary, string>> = {
  papers: 'has decided',
  dslabs: 'knows the choice',
};

function findObstacle(
  snapshot: Snapshot,
  server: Address,
  vocabulary: PreferredVocabulary,
): string | null {
  const status = findServer(snapshot.world, server)?.status;
  if (status === 'crashed') return 'is down';
  if (status === 'paused') return 'is suspended';
  return getAcceptorState(snapshot, server).decided === null ? null : HAS_DECIDED[vocabulary];
}
