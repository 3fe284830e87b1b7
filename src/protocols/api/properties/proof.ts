import type { RuleFacts } from '#simulator/actor';
import type { Address } from '#simulator/address';
import { type Ballot, compareBallots, isSameBallot } from '../../shared/ballot.ts';
import type { Value } from '../../shared/value.ts';
import type { Vote } from '../../shared/vote.ts';
import { type BallotVotes, getSlotFacts, type HistoryVariables } from '../historyVariables.ts';
import type { ClusterMessage } from '../world.ts';
import { compared } from './comparedValues.ts';

/**
 * Evidence for a violation, as plain data from which a view can highlight servers, messages and
 * quorums.
 */
export interface ViolationProof {
  /** The servers and clerks involved, ascending. */
  readonly nodes: readonly Address[];
  /** The slot, or null if the violation is not about one. */
  readonly position: number | null;
  readonly quorums: readonly ProofQuorum[];
  readonly deeds: readonly ServerEvidence[];
  /** Patterns for the messages involved, to be matched against the trace's envelopes. */
  readonly messages: readonly MessagePattern[];
  readonly calls: readonly { readonly clerk: Address; readonly id: number }[];
}

/**
 * Acceptors that made the same promise or vote. May be fewer than a majority, if that is the
 * violation.
 */
export interface ProofQuorum {
  readonly did: 'voted' | 'promised';
  readonly ballot: Ballot;
  /** The value that the acceptors voted for, or null if they promised. */
  readonly value: Value | null;
  /** The acceptors' addresses, in ascending order. */
  readonly acceptors: readonly Address[];
}

/** Something one server did or holds. */
export interface ServerEvidence {
  readonly node: Address;
  readonly did: 'voted' | 'promised' | 'asked' | 'learned' | 'began';
  readonly ballot: Ballot | null;
  readonly value: Value | null;
  /**
   * Set if this describes the server's state after the violating step, rather than something that
   * it once did.
   */
  readonly isCurrent?: true;
}

/** Matches messages on every field that is not null. */
export interface MessagePattern {
  readonly kind: ClusterMessage['kind'];
  readonly ballot: Ballot | null;
  readonly position: number | null;
  readonly from: Address;
  readonly to: Address;
}

/** The part of a violation's evidence that the violated property supplies itself. */
export type PartialProof = Partial<Omit<ViolationProof, 'nodes' | 'messages'>> & {
  /**
   * Further servers and clerks involved in the violation, which the other fields do not already
   * name.
   */
  readonly nodes?: readonly Address[];
};

const sortAscending = (addresses: readonly Address[]) => [...addresses].sort((a, b) => a - b);

// ---- helpers for properties ----

export function toVoteQuorum({ ballot, value, acceptors }: BallotVotes): ProofQuorum {
  return { did: 'voted', ballot, value, acceptors: sortAscending(acceptors) };
}

/** All acceptors that cast this vote; possibly none. */
export function getVoteQuorum(facts: HistoryVariables, slot: number, vote: Vote): ProofQuorum {
  const cast = getSlotFacts(facts, slot).ballots.find(
    ({ ballot, value }) => value === vote.value && isSameBallot(ballot, vote.ballot),
  );
  return toVoteQuorum({ ballot: vote.ballot, value: vote.value, acceptors: cast?.acceptors ?? [] });
}

/** All acceptors that promised this ballot (basic Paxos). */
export function getPromiseQuorum(
  facts: HistoryVariables,
  slot: number,
  ballot: Ballot,
): ProofQuorum {
  const given = getSlotFacts(facts, slot).promises.filter((one) =>
    isSameBallot(one.ballot, ballot),
  );
  const acceptors = sortAscending(given.map(({ acceptor }) => acceptor));
  return { did: 'promised', ballot, value: null, acceptors };
}

/** The quorum of each ballot that chose a value in this slot, lowest ballot first. */
export function getChosenQuorums(facts: HistoryVariables, slot: number): ProofQuorum[] {
  return [...getSlotFacts(facts, slot).chosen]
    .sort((a, b) => compareBallots(a.ballot, b.ballot))
    .map((choice) => getVoteQuorum(facts, slot, choice));
}

export function intersectQuorums(a: ProofQuorum, b: ProofQuorum): readonly Address[] {
  return a.acceptors.filter((acceptor) => b.acceptors.includes(acceptor));
}

/**
 * Returns the evidence that `server` used another server's ballot, which names the ballot's owner.
 * The evidence is empty if `server` owns the ballot.
 */
export function compareOwner(ballot: Ballot, server: Address): RuleFacts {
  return compared(ballot.server === server ? {} : { ballotOwner: ballot.server });
}

/**
 * Returns the evidence for a violation about a server's ballots: the ballot that it used `before`,
 * if any, and then the `ballot` that it has just started.
 */
export function proveByStartedBallots(
  _step: unknown,
  _facts: unknown,
  { server, ballot, before }: RuleFacts,
): PartialProof {
  const start = { node: server as Address, did: 'began', value: null } as const;
  const latest: ServerEvidence = { ...start, ballot: ballot as Ballot, isCurrent: true };
  return { deeds: before ? [{ ...start, ballot: before as Ballot }, latest] : [latest] };
}

export const proposalEvidence = ({ ballot, value }: Vote): ServerEvidence => {
  return { node: ballot.server, did: 'asked', ballot, value };
};
