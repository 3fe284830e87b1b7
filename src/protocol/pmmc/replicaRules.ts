import { type Effect, explain } from '../../base/actor';
import { dropBelow, emptyIntMap, getAt, lastKey, lastKeyWhere, setAt } from '../../base/intMap';
import type { Outbox } from '../../base/stepper';
import { NO_OP, type Value } from '../value';
import {
  type Configuration,
  configurationAt,
  readReconfiguration,
  sameMembers,
} from './configuration';
import type { Letter } from './letters';
import { type Message, originOf } from './messages';
import type {
  DecisionEvent,
  ProgressEvent,
  ReplicaContext,
  ReportEvent,
  RequestEvent,
} from './replica';

type Ruling = Partial<ReplicaContext> & Outbox<Letter>;
type Effects = Effect<Letter>[];

// ---- decisions ----------------------------------------------------------------------------------------------------

export interface ReplicaRules {
  /** It may propose something for the next slot. */
  hasRoom(replica: ReplicaContext): boolean;
  /** The first slot of a configuration that is decided in this one. */
  takesEffectAt(slot: number, window: number): number;
  /** It asks again when nothing comes. */
  asksAgain: boolean;
  /** Whether requests with this text are all the same command. */
  isIdentifiedByText(value: Value): boolean;
  /** Whether a replica that is behind needs to be sent the decisions it lacks. */
  isStuck(report: ProgressEvent): boolean;
  /** Its progress reports include the configurations that it knows. */
  reportsConfigurations: boolean;
}

export const REPLICA_RULES: ReplicaRules = {
  // Beyond that it does not know who decides: a command that it has not performed yet may change it.
  hasRoom: ({ slotIn, slotOut, window }) => slotIn < slotOut + window,
  takesEffectAt: (slot, window) => slot + window,
  asksAgain: true,
  isIdentifiedByText: () => true,
  isStuck: ({ slotOut, highest }) => slotOut === highest,
  reportsConfigurations: false,
};

// ---- guards -------------------------------------------------------------------------------------------------------

/**
 * A client sends the same command to several replicas, and sends it again. A no-op is never the same again, and neither is a
 * configuration, to which a cluster may return.
 */
export function isKnown(rules: ReplicaRules, replica: ReplicaContext, value: Value): boolean {
  if (value === NO_OP || !rules.isIdentifiedByText(value)) return false;
  if (replica.requests.includes(value) || isAt(replica.proposals, value)) return true;
  return readReconfiguration(value) === null && isAt(replica.decisions, value);
}

/** What lost its slot need not get another one. */
function isSettled({ decisions, configurations }: ReplicaContext, value: Value): boolean {
  const wanted = readReconfiguration(value);
  if (!wanted) return value === NO_OP || isAt(decisions, value);
  const latest = configurations.at(-1) as Configuration;
  return sameMembers(latest, { ...latest, ...wanted });
}

export const isNoNews = ({ decisions }: ReplicaContext, { first, values }: DecisionEvent) =>
  values.every((_, i) => getAt(decisions, first + i) !== undefined);

/** It has performed nothing for a whole retry time-out, and waits for something. */
export const standsStill = (replica: ReplicaContext) =>
  replica.slotOut === replica.checkedAt && isWaiting(replica);

/** Some slot that it knows to be in use is undecided. */
export function isWaiting({ slotIn, slotOut, decisions }: ReplicaContext): boolean {
  return slotIn > slotOut || lastKey(decisions) >= slotOut;
}

// ---- rules --------------------------------------------------------------------------------------------------------

export function newReplica(
  window: number,
  configurations: readonly Configuration[],
): ReplicaContext {
  return {
    window,
    slotIn: 1,
    slotOut: 1,
    requests: [],
    proposals: emptyIntMap(),
    decisions: emptyIntMap(),
    configurations,
    checkedAt: 0,
    attempts: 0,
  };
}

export function request(
  rules: ReplicaRules,
  replica: ReplicaContext,
  { value }: RequestEvent,
): Ruling {
  const outbox: Effects = [explain('replica.request', { value })];
  return propose(rules, { ...replica, requests: [...replica.requests, value] }, outbox);
}

export function ignoreRequest({ decisions }: ReplicaContext, { value }: RequestEvent): Ruling {
  const slot = lastKeyWhere(decisions, (decided) => decided === value);
  return { outbox: [explain('replica.ignoreRequest', { value, slot })] };
}

export function learn(rules: ReplicaRules, replica: ReplicaContext, event: DecisionEvent): Ruling {
  const { from, first, values } = event;
  const outbox: Effects = [];
  let { decisions, origins } = replica;
  values.forEach((value, i) => {
    const slot = first + i;
    if (getAt(decisions, slot) !== undefined) return;
    decisions = setAt(decisions, slot, value);
    const origin = event.origins?.[i];
    if (origins && origin) origins = setAt(origins, slot, origin);
    outbox.push(explain('replica.learn', { from, slot, value }));
  });
  let next: ReplicaContext = { ...replica, decisions, ...(origins && { origins }) };
  while (getAt(decisions, next.slotOut) !== undefined) next = perform(rules, next, outbox);
  const last = lastKey(decisions);
  if (last >= next.slotOut) outbox.push(explain('replica.hole', { hole: next.slotOut, last }));
  return propose(rules, next, outbox);
}

export function ignoreDecision({ from, first }: DecisionEvent): Ruling {
  return { outbox: [explain('replica.ignoreDecision', { from, slot: first })] };
}

/**
 * The paper assumes reliable links. Here the replica proposes the same slots again: a leader that knows the decision tells it,
 * any other one gets it made. Where it proposed nothing, a no-op finds out what everybody else did.
 */
export function askAgain(rules: ReplicaRules, replica: ReplicaContext): Ruling {
  if (!rules.asksAgain) return { outbox: [] };
  const { slotOut, decisions, window, attempts: attempt } = replica;
  const last = Math.min(Math.max(replica.slotIn - 1, lastKey(decisions)), slotOut + window - 1);
  const outbox: Effects = [];
  let { proposals } = replica;
  for (let slot = slotOut; slot <= last; slot++) {
    if (getAt(decisions, slot) !== undefined) continue;
    const value = getAt(proposals, slot) ?? NO_OP;
    proposals = setAt(proposals, slot, value);
    outbox.push(explain('replica.askAgain', { slot, value }));
    outbox.push(...toLeaders(rules, replica, slot, value, attempt + 1));
  }
  const slotIn = Math.max(replica.slotIn, last + 1);
  return { proposals, slotIn, attempts: attempt + 1, outbox };
}

/** Any server may have something to forget or to teach. */
export function report(
  rules: ReplicaRules,
  { slotOut, configurations }: ReplicaContext,
  { to: servers, attempt }: ReportEvent,
): Ruling {
  const known = rules.reportsConfigurations && { configurations };
  const message: Message = { protocol: 'pmmc', kind: 'progress', slotOut, attempt, ...known };
  const sent = servers.map((to): Effect<Letter> => ({ type: 'send', to, message }));
  return { outbox: [explain('replica.report', { slotOut }), ...sent] };
}

/** Replicas learn from each other what they missed. Leaders and acceptors may have forgotten it, or be switched off. */
export function teach(
  { decisions, origins: known }: ReplicaContext,
  { from, slotOut, highest, attempt }: ProgressEvent,
): Ruling {
  const values: Value[] = [];
  while (values.length < MOST_TAUGHT) {
    const value = getAt(decisions, slotOut + values.length);
    if (value === undefined) break;
    values.push(value);
  }
  if (values.length === 0) return { outbox: [] };
  const last = slotOut + values.length - 1;
  const origins = values.map((_, i) => (known && getAt(known, slotOut + i)) ?? null);
  const message: Message = {
    protocol: 'pmmc',
    kind: 'decision',
    first: slotOut,
    values,
    attempt,
    ...(origins.some((origin) => origin !== null) && { origins }),
  };
  return {
    outbox: [
      explain('replica.teach', {
        to: from,
        first: slotOut,
        last,
        ...(slotOut < highest && { highest }),
      }),
      { type: 'send', to: from, message },
    ],
  };
}

const MOST_TAUGHT = 10;

// ---- parts --------------------------------------------------------------------------------------------------------

/** The paper’s propose(): requests get the next free slots, as far as the window reaches. */
function propose(rules: ReplicaRules, replica: ReplicaContext, outbox: Effects): Ruling {
  let { requests, proposals } = replica;
  let slotIn = Math.max(replica.slotIn, replica.slotOut);
  const isOpen = () => requests.length > 0 && rules.hasRoom({ ...replica, slotIn });
  for (; isOpen(); slotIn++) {
    if (getAt(replica.decisions, slotIn) !== undefined) continue;
    const value = requests[0] as Value;
    requests = requests.slice(1);
    proposals = setAt(proposals, slotIn, value);
    const { since, leaders } = configurationAt(replica.configurations, slotIn);
    outbox.push(explain('replica.proposeSlot', { slot: slotIn, value, to: leaders, since }));
    outbox.push(...toLeaders(rules, replica, slotIn, value, 0));
  }
  if (requests.length > 0) {
    const { slotOut, window } = replica;
    outbox.push(explain('replica.windowFull', { slotOut, window, waiting: requests.length }));
  }
  return { ...replica, slotIn, requests, proposals, outbox };
}

function toLeaders(
  rules: ReplicaRules,
  { configurations, self }: ReplicaContext,
  slot: number,
  value: Value,
  attempt: number,
): Effects {
  const configuration = configurationAt(configurations, slot);
  const message: Message = {
    protocol: 'pmmc',
    kind: 'propose',
    slot,
    value,
    configuration,
    attempt,
    ...(needsOrigin(rules, value) && originOf({ origin: self })),
  };
  return configuration.leaders.map((to) => ({ type: 'send', to, message }));
}

/** The next slot: whoever lost it gets another one, and a reconfiguration changes nothing but who decides later slots. */
function perform(rules: ReplicaRules, replica: ReplicaContext, outbox: Effects): ReplicaContext {
  const { slotOut: slot, decisions } = replica;
  const value = getAt(decisions, slot) as Value;
  const next = { ...putBack(rules, replica, slot, value, outbox), slotOut: slot + 1 };
  const reconfigured = reconfigure(rules, next, slot, value);
  if (reconfigured === next) outbox.push(explain('replica.perform', { slot, value }));
  else {
    const { since, acceptors, leaders } = reconfigured.configurations.at(-1) as Configuration;
    outbox.push(explain('replica.reconfigure', { slot, since, acceptors, leaders }));
  }
  return reconfigured;
}

/** Any no-op fills a slot as well as another. */
const needsOrigin = (rules: ReplicaRules, value: Value): boolean =>
  value !== NO_OP && !rules.isIdentifiedByText(value);

function putBack(
  rules: ReplicaRules,
  replica: ReplicaContext,
  slot: number,
  decided: Value,
  outbox: Effects,
): ReplicaContext {
  const own = getAt(replica.proposals, slot);
  // Whoever else proposed the same command has got it decided.
  const requests = rules.isIdentifiedByText(decided)
    ? replica.requests.filter((request) => request !== decided)
    : replica.requests;
  const next = { ...replica, requests, proposals: dropBelow(replica.proposals, slot + 1) };
  if (own === undefined) return next;
  const origin = replica.origins && getAt(replica.origins, slot);
  const isDone = needsOrigin(rules, own)
    ? own === decided && (origin ?? replica.self) === replica.self
    : own === decided || isSettled(replica, own) || requests.includes(own);
  if (isDone) return next;
  outbox.push(explain('replica.putBack', { slot, value: own, decided }));
  return { ...next, requests: [...requests, own] };
}

function reconfigure(
  rules: ReplicaRules,
  replica: ReplicaContext,
  slot: number,
  value: Value,
): ReplicaContext {
  const wanted = readReconfiguration(value);
  const latest = replica.configurations.at(-1) as Configuration;
  if (!wanted || sameMembers(latest, { ...latest, ...wanted })) return replica;
  const since = rules.takesEffectAt(slot, replica.window);
  const configurations = [...replica.configurations, { ...latest, ...wanted, since }];
  return { ...replica, configurations };
}

const isAt = (map: ReplicaContext['decisions'], value: Value) =>
  lastKeyWhere(map, (held) => held === value) >= 0;
