import { type Ballot, compareBallots } from '../../paxos/ballot';
import type { AcceptorRegisters } from './acceptor';
import type { Vote } from './messages';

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
