import { createExplanation, type Explain } from '#simulator/actor';
import type { Address } from '#simulator/address';
import type { Ballot } from '../shared/ballot.ts';
import type { Received, SlotRange, SlotValue, Tally } from '../shared/ruleFacts.ts';
import type { Value } from '../shared/value.ts';
import type { Vote } from '../shared/vote.ts';
import type { PmmcPreemptionPolicy } from './settings.ts';

type Servers = readonly Address[];
/** A configuration is identified by its first slot, `since`. */
type Configuration = { since: number; acceptors: Servers };
type ClearedSlot = { from: Address; slot: number; cleared: number };

/** The facts that each rule reports. */
export type PmmcRuleFacts = {
  'replica.request': { value: Value };
  /**
   * A replica ignores a duplicate request. `slot` is the slot in which the command is decided, or
   * -1 if it is still pending.
   */
  'replica.ignoreRequest': { value: Value; slot: number };
  'replica.leaveRequest': { operation: Value };
  'replica.proposeSlot': SlotValue & { to: Servers; since: number };
  'replica.windowFull': { slotOut: number; window: number; waiting: number };
  'replica.learn': SlotValue & { from: Address };
  'replica.ignoreDecision': { from: Address; slot: number };
  'replica.hole': { hole: number; last: number };
  'replica.perform': SlotValue;
  'replica.reconfigure': Configuration & { slot: number; leaders: Servers };
  'replica.putBack': SlotValue & { decided: Value };
  'replica.askAgain': SlotValue;
  'replica.readLocally': { operation: Value; result: string | null };
  'replica.report': { slotOut: number };
  'replica.teach': SlotRange & { to: Address; highest?: number };
  /**
   * A leader spawns scouts. `isRivalSilent` is true if it does so because the rival leader stopped
   * answering its pings.
   */
  'leader.sendScouts': { ballot: Ballot; preemptedBy: Ballot | null; isRivalSilent: boolean };
  'leader.active': { ballot: Ballot; since: number; cleared: number };
  'leader.ignoreAdopted': { ballot: Ballot };
  'leader.respect': SlotValue & { reported: Ballot; own: Value | null };
  'leader.note': SlotValue & { from: Address; kept: Value; isNew: boolean };
  'leader.answerDecided': SlotValue & { from: Address };
  'leader.passOverCleared': ClearedSlot;
  'leader.preempted': Record<'ballot' | 'higher' | 'next', Ballot> & {
    policy: PmmcPreemptionPolicy;
  };
  'leader.noteHigher': { higher: Ballot; next: Ballot };
  'leader.ping': { to: Address; misses: number };
  'leader.pong': Received;
  'leader.hearPong': Received & { preemptedBy: Ballot | null };
  'scout.begin': { ballot: Ballot; to: Servers; since: number };
  'scout.askAgain': { ballot: Ballot; to: Servers };
  'scout.count': Received & Tally;
  'scout.adopted': Received & Tally & { pvalues: number };
  'scout.preempted': Received & { higher: Ballot };
  'scout.stop': { ballot: Ballot; since: number };
  'scout.late': Received;
  'commander.begin': SlotValue & { ballot: Ballot; to: Servers };
  'commander.askAgain': { ballot: Ballot; slot: number; to: Servers };
  'commander.count': Received & Tally & { slot: number };
  'commander.decide': Received & Tally & SlotValue;
  'commander.preempted': Received & { slot: number; higher: Ballot };
  'commander.sendP1A': { to: Address; ballot: Ballot; slot: number; promised: Ballot | null };
  'commander.stop': { ballot: Ballot; slot: number };
  'commander.late': Received & { slot: number };
  'acceptor.followBallot': Received & { before: Ballot | null; pvalues: number };
  'acceptor.followStill': Received;
  'acceptor.refuseBallot': Received & { promised: Ballot };
  'acceptor.acceptPvalue': Received & SlotValue & { before: Vote | null };
  'acceptor.refusePvalue': Received & SlotValue & { promised: Ballot | null };
  'acceptor.passOverCleared': ClearedSlot;
  'acceptor.refuseCleared': ClearedSlot;
  'acceptor.clearLog': SlotRange;
  'lease.ask': { to: Servers; isHeld: boolean };
  'lease.count': { from: Address; granted: boolean };
  'lease.hold': { from: Address };
  'lease.prolong': { from: Address; upTo: number | null };
  'lease.lapse': Record<never, never>;
  'lease.move': Configuration & { length: number };
  'lease.tooShort': { from: Address; length: number };
  'lease.grant': { from: Address; highest: number };
  'lease.refuse': { from: Address; holder: Address | null };
  'lease.expire': { holder: Address | null };
};

export const explainRule: Explain<PmmcRuleFacts> = createExplanation;
