import { type Effect, explain } from '../../base/actor';
import type { Address } from '../../base/address';
import type { Outbox } from '../../base/stepper';
import { type Ballot, compareBallots } from '../ballot';
import type { CommanderContext, DecidedEvent, VoteEvent } from './commander';
import { HERE, type Letter, type Word } from './letters';
import { type Decision, type Message, originOf, type WithOrigin } from './messages';
import { isMajorityIn, tallyOf } from './quorums';

type Ruling = Partial<CommanderContext> & Outbox<Letter>;

// ---- decisions ----------------------------------------------------------------------------------------------------

export interface CommanderRules {
  /** Whether the pvalue is chosen while these acceptors have not accepted it. */
  isChosen(commander: CommanderContext, waitfor: readonly Address[]): boolean;
  isPreempted(commander: CommanderContext, event: VoteEvent): boolean;
}

export const COMMANDER_RULES: CommanderRules = {
  isChosen: ({ configuration }, waitfor) => isMajorityIn(configuration, waitfor),
  // An acceptor that follows a lower ballot, or none, has only missed the P1A: that is no preemption.
  isPreempted: ({ ballot }, { promised }) => compareBallots(promised, ballot) > 0,
};

// ---- guards -------------------------------------------------------------------------------------------------------

export const isBehind = ({ ballot }: CommanderContext, { accepted, promised }: VoteEvent) =>
  !accepted && compareBallots(promised, ballot) < 0;

export const includesSlot = ({ slot }: CommanderContext, { first, last }: DecidedEvent): boolean =>
  first <= slot && slot <= last;

export const isFirst = ({ waitfor }: CommanderContext, { from, accepted }: VoteEvent) =>
  accepted && waitfor.includes(from);

export function completesMajority(
  rules: CommanderRules,
  commander: CommanderContext,
  event: VoteEvent,
): boolean {
  return isFirst(commander, event) && rules.isChosen(commander, without(commander, event));
}

// ---- rules --------------------------------------------------------------------------------------------------------

export function newCommander(
  { ballot, slot, value, configuration, origin }: Extract<Word, { kind: 'commander' }>,
  replicas: readonly Address[],
): CommanderContext {
  const about = { ballot, slot, value, configuration, replicas, ...originOf({ origin }) };
  return { ...about, waitfor: configuration.acceptors, attempts: 0, hasWaited: false };
}

export function begin(commander: CommanderContext): Ruling {
  const { ballot, slot, value, waitfor } = commander;
  const told = explain('commander.begin', { ballot, slot, value, to: waitfor });
  return { attempts: 1, outbox: [told, ...ask(commander)] };
}

export function askAgain(commander: CommanderContext): Ruling {
  const { ballot, slot, waitfor, attempts } = commander;
  return {
    attempts: attempts + 1,
    outbox: [explain('commander.askAgain', { ballot, slot, to: waitfor }), ...ask(commander)],
  };
}

export function count(commander: CommanderContext, event: VoteEvent): Ruling {
  const waitfor = without(commander, event);
  return { waitfor, outbox: [explain('commander.count', factsOf(commander, waitfor, event))] };
}

/** A majority has accepted the pvalue: that is all there is to say, to every replica. */
export function decide(commander: CommanderContext, event: VoteEvent): Ruling {
  const { slot, value, replicas } = commander;
  const waitfor = without(commander, event);
  const told = explain('commander.decide', { ...factsOf(commander, waitfor, event), value });
  const done: Letter = { kind: 'done', slot, value, ...originOf(commander) };
  return {
    waitfor,
    outbox: [
      told,
      { type: 'send', to: HERE, message: done },
      ...tell(replicas, slot, commander, 0),
    ],
  };
}

export function reportPreempted(commander: CommanderContext, event: VoteEvent): Ruling {
  const { from } = event;
  const { ballot, slot } = commander;
  const higher = event.promised as Ballot;
  const about = { ballot: higher, slot };
  const report: Message = { protocol: 'pmmc', kind: 'preempted', ...about, attempt: 0 };
  return {
    outbox: [
      explain('commander.preempted', { from, ballot, slot, higher }),
      { type: 'send', to: HERE, message: report },
    ],
  };
}

export function stop({ ballot, slot }: CommanderContext): Ruling {
  return { outbox: [explain('commander.stop', { ballot, slot })] };
}

/** The acceptor never got the P1A of this ballot, and accepts nothing before it has. */
export function sendP1A(commander: CommanderContext, { from, promised }: VoteEvent): Ruling {
  const { ballot, slot, configuration, attempts: attempt } = commander;
  const { since } = configuration;
  const message: Message = { protocol: 'pmmc', kind: 'p1a', ballot, since, attempt };
  return {
    outbox: [
      explain('commander.sendP1A', { to: from, ballot, slot, promised }),
      { type: 'send', to: from, message },
    ],
  };
}

/** A decision, for each of these replicas. */
export function tell(
  replicas: readonly Address[],
  first: number,
  { value, origin }: WithOrigin & { readonly value: string },
  attempt: number,
): Effect<Letter>[] {
  const message: Decision = {
    protocol: 'pmmc',
    kind: 'decision',
    first,
    values: [value],
    attempt,
    ...(origin && { origins: [origin] }),
  };
  return replicas.map((to) => ({ type: 'send', to, message }));
}

// ---- parts --------------------------------------------------------------------------------------------------------

function ask(commander: CommanderContext) {
  const { ballot, slot, value, configuration, waitfor, attempts: attempt } = commander;
  const pvalue = { ballot, slot, value, configuration, ...originOf(commander) };
  const message: Message = { protocol: 'pmmc', kind: 'p2a', ...pvalue, attempt };
  return waitfor.map((to): Effect<Letter> => ({ type: 'send', to, message }));
}

const without = ({ waitfor }: CommanderContext, { from }: VoteEvent) =>
  waitfor.filter((acceptor) => acceptor !== from);

function factsOf(
  { ballot, slot, configuration }: CommanderContext,
  waitfor: readonly Address[],
  { from }: VoteEvent,
) {
  return { from, ballot, slot, ...tallyOf(configuration, waitfor) };
}
