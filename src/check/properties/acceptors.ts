import type { SlotState } from '../../cluster/protocol';
import { getFirstRetainedVote, getSlotState } from '../../cluster/serverQueries';
import { type ClusterMessage, getServerState, type ObservedStep } from '../../cluster/world';
import { forEachEntry } from '../../lib/intMap';
import { type Ballot, compareBallots, isSameBallot, maxBallot } from '../../paxos/ballot';
import type { Vote } from '../../paxos/vote';
import type { BasicMessage } from '../../protocols/basic';
import { getProtocolOf, PROTOCOL_NAMES } from '../../protocols/registry';
import type { RuleFacts } from '../../sim/actor';
import type { Address } from '../../sim/address';
import { findServer } from '../../sim/world';
import { type GhostFacts, getSlotFacts, type SlotFacts } from '../recordFacts';
import { getPromiseQuorum, getVoteQuorum, type ServerEvidence } from './proof';
import type { SafetyProperty } from './property';
import { isSameVote, type SlotStep, slotProperty } from './slotStep';

const promiseMonotonePerSlot = slotProperty(
  {
    id: 'SD-promise-monotone',
    alsoKnownAs: ['A3'],
    says: 'An acceptor never goes back on a promise: n_p and n_a only grow, over restarts too, and n_a is never above n_p.',
    protocols: PROTOCOL_NAMES,
  },
  {
    concerns: (scene) =>
      scene.is !== undefined &&
      (votesOrPromises(scene) || (scene.previous?.vote ?? null) !== scene.is.vote),
    check(scene) {
      const { previous, is, seq, server, step } = scene;
      const state = getServerState(step.after, server);
      if (!is || !state || seq < getFirstRetainedVote(state)) return null;
      const lowered = compareBallots(is.promised, previous?.promised ?? null) < 0;
      const overwritten =
        compareBallots(is.vote?.ballot ?? null, previous?.vote?.ballot ?? null) < 0;
      const ahead = compareBallots(is.vote?.ballot ?? null, is.promised) > 0;
      if (lowered || overwritten || ahead)
        return { promised: is.promised, before: previous?.promised ?? null };
      return votesOrPromises(scene)
        ? checkAgainstHistory(scene.known, server, is, scene.roles !== undefined)
        : null;
    },
    prove: (step, facts, { seq, server, before }) => {
      const [slot, node] = [seq as number, server as Address];
      const known = getSlotFacts(facts, slot);
      const is = getSlotState(getServerState(step.after, node), slot) ?? EMPTY_SLOT;
      const promised = highestPromise(known, node) ?? (before as Ballot | null);
      const vote = highestVote(known, node);
      const deeds: ServerEvidence[] = [{ node, did: 'promised', ballot: promised, value: null }];
      if (!isSameBallot(promised, is.promised))
        deeds.push({ node, did: 'promised', ballot: is.promised, value: null });
      if (vote) deeds.push({ node, did: 'voted', ...vote });
      const held = is.vote ?? { ballot: null, value: null };
      if (!isSameVote(vote, is.vote)) deeds.push({ node, did: 'voted', ...held });
      const quorum = promised && getPromiseQuorum(facts, slot, promised);
      return { deeds, quorums: quorum && quorum.acceptors.length > 0 ? [quorum] : [] };
    },
  },
);

/** A Multi-Paxos promise covers all slots and is checked by MP-ballots-rise instead. */
function votesOrPromises({ voted, previous, is, roles }: SlotStep): boolean {
  return voted || (roles !== undefined && (is?.promised ?? null) !== (previous?.promised ?? null));
}

/**
 * Compares an acceptor with its recorded history. A server that lost its disk violates this when it
 * next promises or votes below what it did before.
 */
function checkAgainstHistory(
  known: SlotFacts,
  server: Address,
  is: SlotState,
  ofOneInstance: boolean,
) {
  const [promised, vote] = [highestPromise(known, server), highestVote(known, server)];
  const low = ofOneInstance && compareBallots(is.promised, promised) < 0;
  const lost = compareBallots(is.vote?.ballot ?? null, vote?.ballot ?? null) < 0;
  return low || lost
    ? { promised: is.promised, before: promised, vote: is.vote, voted: vote }
    : null;
}

/** The highest ballot an acceptor ever promised, counting votes as promises. */
function highestPromise(known: SlotFacts, acceptor: Address): Ballot | null {
  let highest = highestVote(known, acceptor)?.ballot ?? null;
  for (const given of known.promises)
    if (given.acceptor === acceptor) highest = maxBallot<Ballot | null>(highest, given.ballot);
  return highest;
}

function highestVote(known: SlotFacts, acceptor: Address): Vote | null {
  let highest: Vote | null = null;
  for (const { ballot, value, acceptors } of known.ballots)
    if (acceptors.includes(acceptor) && compareBallots(ballot, highest?.ballot ?? null) > 0)
      highest = { ballot, value };
  return highest;
}

/** On a restart, also compares every recovered slot with the history. */
export const promiseMonotoneProperty: SafetyProperty = {
  ...promiseMonotonePerSlot,
  concerns: (step, facts) =>
    getRestartedServer(step) !== null || promiseMonotonePerSlot.concerns(step, facts),
  check(step, facts) {
    const back = getRestartedServer(step);
    return back === null
      ? promiseMonotonePerSlot.check(step, facts)
      : checkRestart(step, facts, back);
  },
};

/**
 * The server that restarts in this step. Null if it lost its disk, since it is then not expected to
 * remember anything.
 */
function getRestartedServer({ before, event }: ObservedStep): Address | null {
  if (event.type !== 'restart' || event.storage === 'lost') return null;
  return findServer(before, event.node)?.disk ? event.node : null;
}

function checkRestart(
  { after }: ObservedStep,
  facts: GhostFacts,
  server: Address,
): RuleFacts | null {
  const state = getServerState(after, server);
  if (!state) return null;
  const broken: RuleFacts[] = [];
  forEachEntry(facts.instances, (known, seq) => {
    if (broken.length > 0 || seq < getFirstRetainedVote(state)) return;
    const is = getSlotState(state, seq) ?? EMPTY_SLOT;
    const because = checkAgainstHistory(known, server, is, getProtocolOf(state).isPerInstance);
    if (because) broken.push({ seq, server, ...because });
  });
  return broken[0] ?? null;
}

const EMPTY_SLOT: SlotState = { promised: null, vote: null, decided: null };

export const acceptGuardProperty = slotProperty(
  {
    id: 'SD-accept-guard',
    says: 'A vote is only given at or above what was promised just before.',
    protocols: PROTOCOL_NAMES,
  },
  {
    concerns: ({ voted }) => voted,
    check({ previous, is }) {
      const vote = is?.vote ?? null;
      if (!vote || vote === previous?.vote) return null;
      // A server may promise and vote for its own proposal in one step; its promise is then this
      // same ballot.
      const promised = previous?.promised ?? null;
      return compareBallots(vote.ballot, promised) < 0 ? { ballot: vote.ballot, promised } : null;
    },
    prove: (step, facts, { seq, server, ballot, promised }) => {
      const [slot, node] = [seq as number, server as number];
      const vote = getSlotState(getServerState(step.after, node), slot)?.vote ?? null;
      const quorums = vote ? [getVoteQuorum(facts, slot, vote)] : [];
      const deeds: ServerEvidence[] = [
        { node, did: 'promised', ballot: promised as Ballot, value: null },
        { node, did: 'voted', ballot: ballot as Ballot, value: vote?.value ?? null },
      ];
      return { quorums, deeds };
    },
  },
);

export const noInventionProperty = slotProperty(
  {
    id: 'SD-no-invention',
    says: 'An acceptor votes only for what a proposer asked for, and says only what it did: with a promise the vote that it holds.',
    protocols: ['basic'],
  },
  {
    concerns: (scene) => scene.voted || sendsReply(scene),
    check(scene) {
      const { is, voted, known } = scene;
      const vote = is?.vote ?? null;
      if (voted && vote && !known.asked.some((asked) => isSameVote(asked, vote))) return { vote };
      for (const message of getSentReplies(scene)) {
        const { kind, ballot } = message;
        if (message.kind === 'promise') {
          if (!isSameVote(message.vote, vote)) return { kind, ballot, said: message.vote, vote };
        } else if (compareBallots(vote?.ballot ?? null, ballot) < 0) return { kind, ballot, vote };
      }
      return null;
    },
    prove: (_step, _facts, { server, vote, ballot, said }) => {
      const node = server as number;
      const held = (vote ?? null) as Vote | null;
      const deeds: ServerEvidence[] = [
        { node, did: 'voted', ballot: held?.ballot ?? null, value: held?.value ?? null },
      ];
      if (ballot !== undefined)
        deeds.push({ node, did: 'promised', ballot: ballot as Ballot, value: null });
      const other = (said ?? null) as Vote | null;
      if (other) deeds.push({ node, did: 'voted', ...other });
      return { deeds };
    },
  },
);

/** The promise and accepted messages sent for this slot. */
function getSentReplies({ step, seq }: SlotStep): readonly AcceptorReply[] {
  const said: AcceptorReply[] = [];
  for (const { wire: envelope } of step.outcome.posted)
    if (isAcceptorReply(envelope.message, seq)) said.push(envelope.message);
  return said;
}

function sendsReply({ step, seq }: SlotStep): boolean {
  for (const { wire: envelope } of step.outcome.posted)
    if (isAcceptorReply(envelope.message, seq)) return true;
  return false;
}

type AcceptorReply = Extract<BasicMessage, { kind: 'promise' | 'accepted' }>;

function isAcceptorReply(message: ClusterMessage, seq: number): message is AcceptorReply {
  return (message.kind === 'promise' || message.kind === 'accepted') && message.seq === seq;
}

export const ACCEPTOR_PROPERTIES: readonly SafetyProperty[] = [
  promiseMonotoneProperty,
  acceptGuardProperty,
  noInventionProperty,
];
