import { forEachEntry } from '#lib/intMap';
import {
  getPromiseQuorum,
  getVoteQuorum,
  type ServerEvidence,
} from '#protocols/api/properties/proof';
import type { SafetyProperty } from '#protocols/api/properties/property';
import type { SlotState } from '#protocols/api/protocol';
import { getServerState, type ObservedStep } from '#protocols/api/world';
import { getProtocolOf } from '#protocols/registry/protocols';
import { getFirstRetainedVote, getSlotState } from '#protocols/registry/serverQueries';
import { type Ballot, compareBallots, isSameBallot, maxBallot } from '#protocols/shared/ballot';
import type { Vote } from '#protocols/shared/vote';
import { isSameVote } from '#protocols/shared/vote';
import type { RuleFacts } from '#simulator/actor';
import type { Address } from '#simulator/address';
import { findServer } from '#simulator/world';
import { getSlotFacts, type HistoryVariables, type SlotFacts } from '../recordFacts.ts';
import { type SlotStep, slotProperty } from './slotStep.ts';

const promiseMonotonePerSlot = slotProperty(
  {
    id: 'SD-promise-monotone',
    kind: 'rule',
    alsoKnownAs: ['A3'],
    says: 'An acceptor never promises or votes in a lower ballot than before, even after a restart, and its vote is never above its promise.',
  },
  {
    concerns: (view) =>
      view.is !== undefined &&
      (votesOrPromises(view) || (view.previous?.vote ?? null) !== view.is.vote),
    check(view) {
      const { previous, is, seq, server, step } = view;
      const state = getServerState(step.after, server);
      if (!is || !state || seq < getFirstRetainedVote(state)) return null;
      const lowered = compareBallots(is.promised, previous?.promised ?? null) < 0;
      const overwritten =
        compareBallots(is.vote?.ballot ?? null, previous?.vote?.ballot ?? null) < 0;
      const ahead = compareBallots(is.vote?.ballot ?? null, is.promised) > 0;
      if (lowered || overwritten || ahead)
        return { promised: is.promised, before: previous?.promised ?? null };
      return votesOrPromises(view)
        ? checkAgainstHistory(view.known, server, is, view.hasOwnBallots)
        : null;
    },
    prove: (step, facts, { seq, server, before }) => {
      const [slot, node] = [seq as number, server as Address];
      const known = getSlotFacts(facts, slot);
      const is = getSlotState(getServerState(step.after, node), slot) ?? EMPTY_SLOT;
      const promised = highestPromise(known, node) ?? (before as Ballot | null);
      const vote = highestVote(known, node);
      const evidence: ServerEvidence[] = [{ node, did: 'promised', ballot: promised, value: null }];
      if (!isSameBallot(promised, is.promised))
        evidence.push({ node, did: 'promised', ballot: is.promised, value: null, isCurrent: true });
      if (vote) evidence.push({ node, did: 'voted', ...vote });
      const held = is.vote ?? { ballot: null, value: null };
      if (!isSameVote(vote, is.vote))
        evidence.push({ node, did: 'voted', ...held, isCurrent: true });
      const isPromiseKept = isSameBallot(promised, is.promised);
      if (!promised || isPromiseKept) return { deeds: evidence };
      const quorum = getPromiseQuorum(facts, slot, promised);
      return { deeds: evidence, quorums: quorum.acceptors.includes(node) ? [quorum] : [] };
    },
  },
);

/**
 * Whether the acceptor voted, or changed its promise for this slot, in this step. A promise that
 * covers the whole log does not count, because the property `MP-ballots-rise` checks it.
 */
function votesOrPromises({ voted, previous, is, hasOwnBallots }: SlotStep): boolean {
  return voted || (hasOwnBallots && (is?.promised ?? null) !== (previous?.promised ?? null));
}

/**
 * Checks an acceptor's promise and vote against the highest that it has ever made, and returns the
 * facts of the violation if either is lower. A server that lost its disk fails this check when it
 * next promises or votes below what it did before.
 */
function checkAgainstHistory(
  known: SlotFacts,
  server: Address,
  is: SlotState,
  hasOwnBallots: boolean,
) {
  const [promised, vote] = [highestPromise(known, server), highestVote(known, server)];
  const low = hasOwnBallots && compareBallots(is.promised, promised) < 0;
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

/**
 * The property that an acceptor's promises and votes never go down. It is checked for each slot
 * that a step touches and, on a restart, for every recovered slot.
 */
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
  facts: HistoryVariables,
  server: Address,
): RuleFacts | null {
  const state = getServerState(after, server);
  if (!state) return null;
  const broken: RuleFacts[] = [];
  forEachEntry(facts.instances, (known, seq) => {
    if (broken.length > 0 || seq < getFirstRetainedVote(state)) return;
    const is = getSlotState(state, seq) ?? EMPTY_SLOT;
    const because = checkAgainstHistory(
      known,
      server,
      is,
      getProtocolOf(state).promiseScope === 'slot',
    );
    if (because) broken.push({ seq, server, ...because });
  });
  return broken[0] ?? null;
}

const EMPTY_SLOT: SlotState = { promised: null, vote: null, decided: null };

export const acceptGuardProperty = slotProperty(
  {
    id: 'SD-accept-guard',
    kind: 'rule',
    says: 'An acceptor accepts only ballots at or above its current promise.',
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
      const evidence: ServerEvidence[] = [
        { node, did: 'promised', ballot: promised as Ballot, value: null },
        { node, did: 'voted', ballot: ballot as Ballot, value: vote?.value ?? null },
      ];
      return { quorums, deeds: evidence };
    },
  },
);

export const ACCEPTOR_PROPERTIES: readonly SafetyProperty[] = [
  promiseMonotoneProperty,
  acceptGuardProperty,
];
