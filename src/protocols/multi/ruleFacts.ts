import { createExplanation, type Explain } from '#simulator/actor';
import type { Address } from '#simulator/address';
import type { Ballot } from '../shared/ballot.ts';
import type { Received, SlotRange, SlotValue, Tally } from '../shared/ruleFacts.ts';
import type { Value } from '../shared/value.ts';
import type { Vote } from '../shared/vote.ts';

export type ElectionReason = 'alone' | 'silence' | 'preempted' | 'pause over' | 'unled';

type OwnBallot = { ballot: Ballot | null };
/**
 * The facts about a reply that the leader ignores. `promised` is the sender's ballot, `present` is
 * the leader's own, and `seen` is the highest that the leader knows.
 */
type Ignored = Received & Record<'promised' | 'present' | 'seen', Ballot | null>;
type P2BFacts = { slot: number; accepted: boolean };

/** The facts that each rule reports. */
export type MultiRuleFacts = {
  'acceptor.adopt': Received & { before: Ballot | null; votes: number };
  'acceptor.promiseAgain': Received;
  'acceptor.refuseP1A': Received & { promised: Ballot };
  /**
   * An acceptor votes. `stored` is the value of the vote that it now holds, which differs from
   * `value` only with a bug.
   */
  'acceptor.vote': Received & SlotValue & { before: Vote | null; stored: Value };
  'acceptor.refuseP2A': Received & SlotValue & { promised: Ballot | null };
  'acceptor.ignoreCleared': Received & { slot: number; cleared: number };
  'leader.miss': { misses: number; leader: Address | null; isRestarted?: boolean };
  'leader.elect': { ballot: Ballot; seen: Ballot | null; why: ElectionReason | undefined };
  'leader.askAgain': OwnBallot & { silent: readonly Address[] };
  'leader.follow': Received & { before: Ballot | null };
  'leader.stepDown': OwnBallot & { from: Address; higher: Ballot };
  'leader.leaveLead': OwnBallot & { from: Address; slot: number; cleared: number };
  'leader.noQuorum': OwnBallot;
  'leader.askFirst': OwnBallot & { leader: Address | null };
  'leader.answerFirst': { from: Address; isLed: boolean; leader: Address | null };
  'leader.countUnled': Tally & { from: Address; isLed: boolean; counts: boolean };
  'leader.countPromise': Received & Tally;
  'leader.ignorePromise': Ignored & { isCounted: boolean; isFollower: boolean };
  'leader.lead': Received & Tally & { open: number; next: number };
  'leader.adopt': OwnBallot & SlotValue & { reported: Ballot };
  'leader.fillGap': OwnBallot & SlotValue;
  'leader.propose': OwnBallot & SlotValue;
  'leader.proposeNothing': { value: Value; slot: number | null; decided: boolean };
  'leader.dropRequest': { value: Value; seen: Ballot | null };
  'leader.countVote': Received & Tally & P2BFacts;
  'leader.decide': Received & Tally & P2BFacts & { value: Value };
  'leader.ignoreVote': Ignored & P2BFacts & { cleared: number; isLeader: boolean };
  'leader.sendP1A': OwnBallot & { to: Address; promised: Ballot | null };
  'leader.beat': OwnBallot & { decidedUpTo: number; cleared: number };
  'leader.resend': OwnBallot & { slots: readonly number[] };
  /**
   * The leader records a follower's last executed slot. `known` is the highest slot that the
   * follower had reported before.
   */
  'leader.noteExecuted': { from: Address } & Record<
    'executed' | 'known' | 'bound' | 'cleared',
    number
  >;
  'leader.teach': SlotRange & { to: Address };
  'learner.attach': { size: number };
  'learner.merge': { from: Address; first: number; count: number };
  'learner.decide': SlotValue & { from: Address; byVote: boolean };
  'learner.execute': SlotRange;
  'learner.hole': { hole: number; last: number };
  'learner.report': Received & { executed: number; decidedUpTo: number };
  'learner.lost': { from: Address; slot: number };
  'log.clear': SlotRange;
};

export const explainRule: Explain<MultiRuleFacts> = createExplanation;
