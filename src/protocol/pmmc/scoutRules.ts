import { type Effect, explain } from '../../base/actor';
import type { Address } from '../../base/address';
import { emptyIntMap, forEachAt, getAt, type IntMap, setAt } from '../../base/intMap';
import type { Outbox } from '../../base/stepper';
import { type Ballot, compareBallots, sameBallot } from '../ballot';
import type { Configuration } from './configuration';
import { HERE, type Letter } from './letters';
import type { Message, Pvalue } from './messages';
import { isMajorityIn, tallyOf } from './quorums';
import type { PromiseEvent, ScoutContext } from './scout';

type Ruling = Partial<ScoutContext> & Outbox<Letter>;

// ---- decisions ----------------------------------------------------------------------------------------------------

export interface ScoutRules {
  /** Whether the ballot is adopted while these acceptors have not promised. */
  isAdopted(scout: ScoutContext, waitfor: readonly Address[]): boolean;
  /** Of two pvalues reported for one slot, the one that the leader must respect. */
  winner(a: Pvalue, b: Pvalue): Pvalue;
}

export const SCOUT_RULES: ScoutRules = {
  isAdopted: ({ configuration }, waitfor) => isMajorityIn(configuration, waitfor),
  winner: (a, b) => (compareBallots(a.ballot, b.ballot) >= 0 ? a : b),
};

// ---- guards -------------------------------------------------------------------------------------------------------

export const isPreempted = ({ ballot }: ScoutContext, { promised }: PromiseEvent) =>
  compareBallots(promised, ballot) > 0;

/** A second answer of the same acceptor counts for nothing. */
export function isFirst({ ballot, waitfor }: ScoutContext, { from, promised }: PromiseEvent) {
  return sameBallot(promised, ballot) && waitfor.includes(from);
}

export function completesMajority(rules: ScoutRules, scout: ScoutContext, event: PromiseEvent) {
  return isFirst(scout, event) && rules.isAdopted(scout, without(scout, event));
}

// ---- rules --------------------------------------------------------------------------------------------------------

export function newScout(ballot: Ballot, configuration: Configuration): ScoutContext {
  return {
    ballot,
    configuration,
    waitfor: configuration.acceptors,
    pvalues: emptyIntMap(),
    cleared: 0,
    attempts: 0,
    hasWaited: false,
  };
}

export function begin(scout: ScoutContext): Ruling {
  const { ballot, configuration, waitfor } = scout;
  const told = explain('scout.begin', { ballot, to: waitfor, since: configuration.since });
  return { attempts: 1, outbox: [told, ...ask(scout)] };
}

/** The paper assumes reliable links. Here the same P1A goes out again to all that have not answered. */
export function askAgain(scout: ScoutContext): Ruling {
  const { ballot, waitfor, attempts } = scout;
  return {
    attempts: attempts + 1,
    outbox: [explain('scout.askAgain', { ballot, to: waitfor }), ...ask(scout)],
  };
}

export function count(rules: ScoutRules, scout: ScoutContext, event: PromiseEvent): Ruling {
  const next = withReport(rules, scout, event);
  return { ...next, outbox: [explain('scout.count', factsOf({ ...scout, ...next }, event))] };
}

export function reportAdopted(rules: ScoutRules, scout: ScoutContext, event: PromiseEvent): Ruling {
  const next = { ...scout, ...withReport(rules, scout, event) };
  const { ballot, configuration, pvalues, cleared } = next;
  const { since } = configuration;
  const found = { ballot, since, pvalues, cleared };
  const report: Message = { protocol: 'pmmc', kind: 'adopted', ...found, attempt: 0 };
  return {
    ...next,
    outbox: [
      explain('scout.adopted', { ...factsOf(next, event), pvalues: pvalues.size }),
      { type: 'send', to: HERE, message: report },
    ],
  };
}

export function reportPreempted({ ballot }: ScoutContext, event: PromiseEvent): Ruling {
  const { from, promised } = event;
  const about = { ballot: promised, slot: 0 };
  const report: Message = { protocol: 'pmmc', kind: 'preempted', ...about, attempt: 0 };
  return {
    outbox: [
      explain('scout.preempted', { from, ballot, higher: promised }),
      { type: 'send', to: HERE, message: report },
    ],
  };
}

/** The acceptors of an ended configuration may be switched off, so they might never answer. */
export function stop({ ballot, configuration: { since } }: ScoutContext): Ruling {
  return { outbox: [explain('scout.stop', { ballot, since })] };
}

// ---- parts --------------------------------------------------------------------------------------------------------

function ask({ ballot, configuration, waitfor, attempts: attempt }: ScoutContext) {
  const { since } = configuration;
  const message: Message = { protocol: 'pmmc', kind: 'p1a', ballot, since, attempt };
  return waitfor.map((to): Effect<Letter> => ({ type: 'send', to, message }));
}

const without = ({ waitfor }: ScoutContext, { from }: PromiseEvent) =>
  waitfor.filter((acceptor) => acceptor !== from);

function factsOf({ ballot, configuration, waitfor }: ScoutContext, { from }: PromiseEvent) {
  return { from, ballot, ...tallyOf(configuration, waitfor) };
}

function withReport(rules: ScoutRules, scout: ScoutContext, event: PromiseEvent) {
  return {
    waitfor: without(scout, event),
    pvalues: merged(rules, scout, event),
    cleared: Math.max(scout.cleared, event.cleared),
  };
}

/** A slot belongs to one configuration: what was accepted in another one says nothing here. */
function merged(
  rules: ScoutRules,
  { pvalues, configuration }: ScoutContext,
  { accepted }: PromiseEvent,
): IntMap<Pvalue> {
  let highest = pvalues;
  forEachAt(accepted, (pvalue, slot) => {
    if (pvalue.configuration.since !== configuration.since) return;
    const known = getAt(highest, slot);
    const kept = known ? rules.winner(known, pvalue) : pvalue;
    if (kept !== known) highest = setAt(highest, slot, kept);
  });
  return highest;
}
