import type { Address } from '#simulator/address';
import { type Ballot, compareBallots } from '../shared/ballot.ts';
import type { Value } from '../shared/value.ts';
import type { Vote } from './messages.ts';

/** The acceptor's registers for one instance: the lab's n_p, and n_a with v_a. */
export interface AcceptorRegisters {
  readonly promised: Ballot | null;
  readonly vote: Vote | null;
}

export interface PrepareEvent {
  readonly type: 'PREPARE';
  readonly from: Address;
  readonly ballot: Ballot;
}

export interface AcceptEvent {
  readonly type: 'ACCEPT';
  readonly from: Address;
  readonly ballot: Ballot;
  readonly value: Value;
}

export type AcceptorEvent = PrepareEvent | AcceptEvent;

/** The decisions that an acceptor's correctness depends on. Bugs override them. */
export interface AcceptorRules {
  mayPromise(registers: AcceptorRegisters, request: { readonly ballot: Ballot }): boolean;
  mayAccept(registers: AcceptorRegisters, request: { readonly ballot: Ballot }): boolean;
  registersAfterAccept(registers: AcceptorRegisters, vote: Vote): AcceptorRegisters;
  /** The vote included in a promise. */
  voteReported(registers: AcceptorRegisters): Vote | null;
}

export const ACCEPTOR_RULES: AcceptorRules = {
  /** prepare(n) is promised only when n > n_p. */
  mayPromise: ({ promised }, { ballot }) => compareBallots(ballot, promised) > 0,

  /** accept(n, v) is accepted when n ≥ n_p; an acceptor that never saw prepare(n) may accept too. */
  mayAccept: ({ promised }, { ballot }) => compareBallots(ballot, promised) >= 0,

  /** Accepting also raises n_p, because a vote at n is a promise to ignore lower ballots. */
  registersAfterAccept: (_, vote) => ({ promised: vote.ballot, vote }),

  /** The last vote with the ballot in which it was cast: n_a, not n_p. */
  voteReported: ({ vote }) => vote,
};
