import { createExplanation, type Explain } from '#simulator/actor';
import type { Address } from '#simulator/address';
import type { Ballot } from '../shared/ballot.ts';
import type { Received, Tally } from '../shared/ruleFacts.ts';
import type { Value } from '../shared/value.ts';
import type { Vote } from '../shared/vote.ts';
import type { BasicMessageKind } from './messages.ts';

/** The acceptor's registers before it handled the message. */
type Registers = { promised: Ballot | null; vote: Vote | null };
type Proposal = { ballot: Ballot | null; own: Value | null };
type NewRound = Proposal & { rounds: number; seen: Ballot | null; previous: Ballot | null };
type Phase2 = Received & Tally & { value: Value; own: Value | null; highest: Vote | null };
type Heard = { from: Address; seq: number; min: number };

/**
 * The facts that each rule reports. The router adds the instance number, `seq`, to the facts of a
 * role's rules.
 */
export type BasicRuleFacts = {
  'acceptor.promise': Received & Registers;
  'acceptor.accept': Received & Registers & { value: Value };
  'acceptor.rejectPrepare': Received & Registers;
  'acceptor.rejectAccept': Received & Registers;
  'proposer.start': NewRound & { seq?: number };
  'proposer.retry': NewRound;
  'proposer.countPromise': Received & Tally;
  'proposer.adoptHighest': Phase2;
  'proposer.proposeOwn': Phase2;
  'proposer.countVote': Received & Tally;
  'proposer.decide': Received & Tally & { value: Value };
  'proposer.noteRejection': Received & Tally & { promised: Ballot };
  'proposer.loseRound': Received & Tally & { promised: Ballot };
  'proposer.ignoreReply': Received & { reply: string; present: Ballot | null };
  'proposer.keepDriving': Proposal & { value: Value };
  'proposer.stop': Proposal;
  'proposer.tellAgain': { ballot: Ballot; value: Value; silent: readonly Address[] };
  'proposer.noteAnswer': { from: Address; silent: readonly Address[] };
  'learner.learn': Received & { value: Value };
  'learner.hearAgain': Received & { value: Value | null };
  'library.startForgotten': { seq: number; value: Value; min: number };
  'library.startDecided': { seq: number; value: Value; known: Value | null };
  'library.ignoreForgotten': Heard & { kind: BasicMessageKind; answer?: BasicMessageKind };
  'library.done': { seq: number; before: number };
  'library.hearDone': Heard;
  'library.hearAllDone': Heard;
  /**
   * The peer garbage-collects, which raises its lowest kept instance from `before` to `min`.
   * `isEarly` means that a bug made it drop instances at or above its own garbage-collection point.
   */
  'library.forget': { before: number; min: number; isEarly?: boolean };
};

export const explainRule: Explain<BasicRuleFacts> = createExplanation;
