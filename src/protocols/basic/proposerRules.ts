import {
  type Ballot,
  compareBallots,
  isSameBallot,
  maxBallot,
  nextBallot,
} from '../../paxos/ballot';
import { majoritySize } from '../../paxos/quorum';
import type { Value } from '../../paxos/value';
import type { Address } from '../../sim/address';
import type { BasicRoleMessage, Vote } from './messages';
import type { AcceptorReplyEvent, PromiseReceived, ProposerContext } from './proposer';

/** When the retry timer may be set: on sending requests, or after losing a round. */
export type RetryTimerTrigger = 'asks' | 'has lost';

/** The decisions that a proposer's correctness depends on. Bugs override them. */
export interface ProposerRules {
  /** The ballot that the next one must exceed. @param promisedHere the local acceptor's n_p */
  highestBallotSeen(proposer: ProposerContext, promisedHere: Ballot | null): Ballot | null;
  nextBallot(self: Address, seen: Ballot | null): Ballot;
  /** The vote whose value must be proposed; null if the proposer may use its own value. */
  voteToAdopt(promises: readonly PromiseReceived[]): Vote | null;
  /** The value to propose if no vote is adopted. */
  valueWhenFree(proposer: ProposerContext): Value;
  /** One entry per message sent. */
  recipients(proposer: ProposerContext, kind: BasicRoleMessage['kind']): readonly Address[];
  answersCurrentBallot(proposer: ProposerContext, reply: AcceptorReplyEvent): boolean;
  hasAnswered(proposer: ProposerContext, reply: AcceptorReplyEvent): boolean;
  promisesNeeded(proposer: ProposerContext): number;
  votesNeeded(proposer: ProposerContext): number;
  /** The vote count including the new vote from `from`. */
  votesWith(proposer: ProposerContext, from: Address): number;
  setsTimer(occasion: RetryTimerTrigger): boolean;
  /** Minimum and maximum milliseconds until the next round. */
  retryAfter(retryMs: number, rounds: number): readonly [number, number];
  /** Whether a decision is resent to servers that have not acknowledged it. */
  wantsAcks(proposer: ProposerContext): boolean;
  /** Minimum and maximum milliseconds until the next resend. */
  resendDecisionAfter(retryMs: number, attempt: number): readonly [number, number];
}

/** Caps the backoff, so that proposers resume soon after a partition heals. */
const MAX_DOUBLINGS = 4;

/**
 * A permanently dead server then costs about one message per minute, and a returning one learns
 * within that time.
 */
const MAX_RESEND_DOUBLINGS = 10;

const majority = ({ servers }: ProposerContext) => majoritySize(servers.length);

export const PROPOSER_RULES: ProposerRules = {
  /**
   * The maximum of its own ballot, any rejection's ballot and the local n_p, which survives a
   * crash.
   */
  highestBallotSeen: ({ ballot, highestSeen }, promisedHere) =>
    maxBallot(maxBallot(ballot, highestSeen), promisedHere),

  nextBallot,

  /** The vote with the highest ballot among the promises. */
  voteToAdopt: (promises) =>
    promises.reduce<Vote | null>(
      (best, { vote }) =>
        vote && compareBallots(vote.ballot, best?.ballot ?? null) > 0 ? vote : best,
      null,
    ),

  /** The value passed to Start. */
  valueWhenFree: ({ own }) => own as Value,

  /** Every server once. The message to this server is delivered as a function call. */
  recipients: ({ servers }) => servers,

  /** Replies to an earlier ballot never count. */
  answersCurrentBallot: ({ ballot }, reply) => isSameBallot(reply.ballot, ballot),

  /**
   * A second reply from the same acceptor never counts. A rejection naming this same ballot is also
   * a second reply: the acceptor had promised and then received a duplicate prepare.
   */
  hasAnswered({ ballot, promises, acceptances, rejections }, reply) {
    if (reply.type === 'REJECT' && isSameBallot(reply.promised, ballot)) return true;
    if (rejections.some(({ from }) => from === reply.from)) return true;
    if (reply.type === 'PROMISE') return promises.some(({ from }) => from === reply.from);
    return reply.type === 'ACCEPTED' && acceptances.includes(reply.from);
  },

  promisesNeeded: majority,
  votesNeeded: majority,

  /** Only votes in this ballot count, even if another ballot had the same value. */
  votesWith: ({ acceptances }) => acceptances.length + 1,

  /** On every request, since the acceptors may have crashed. */
  setsTimer: (occasion) => occasion === 'asks',

  /** Randomized exponential backoff, to separate duelling proposers. */
  retryAfter(retryMs, rounds) {
    return doubled(retryMs, Math.min(rounds - 1, MAX_DOUBLINGS));
  },

  /** The lecture's pseudocode sends a decision once; a server that misses it has to ask. */
  wantsAcks: () => false,

  resendDecisionAfter: (retryMs, attempt) =>
    doubled(retryMs, Math.min(attempt, MAX_RESEND_DOUBLINGS)),
};

function doubled(ms: number, times: number): readonly [number, number] {
  const base = ms * 2 ** times;
  return [base, 2 * base];
}
