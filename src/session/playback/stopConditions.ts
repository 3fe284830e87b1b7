import { getMainViolation } from '../../check/mainViolation';
import { getSlotFacts } from '../../check/recordFacts';
import { getPresenter } from '../../cluster/presenters';
import {
  getFirstRetainedSlot,
  getLastDecidedSlot,
  getServerDataAt,
  getTouchedSlots,
  isHole,
  isLeading,
} from '../../cluster/serverQueries';
import { formatBallot } from '../../paxos/ballot';
import { type PhraseOrString, phrase, toPhrase } from '../../paxos/phrase';
import type { ProtocolLabels } from '../../paxos/protocolLabels';
import { formatShortEntry } from '../../paxos/valueLabels';
import { isClerk } from '../../protocol-api/clerkCalls';
import { type ClusterEvent, type ClusterOutcome, getServerState } from '../../protocol-api/world';
import { getProtocol, getProtocolOf } from '../../protocols/registry';
import type { Snapshot } from '../../scenario/run';
import { type Address, formatAddress } from '../../sim/address';
import { type Micros, microsToMs } from '../../sim/time';
import { type EventQuery, matchesEventQuery, type SearchableEvent } from '../indexes/eventSearch';
import type { EventSummary } from '../narration/eventSummary';
import { describeSummaryItem } from '../narration/narrator';
import { getProtocolLabels } from '../narration/protocolLabels';
import { describeViolation } from '../narration/violationSummaries';

/** One event with its outcome and the snapshots before and after. */
export interface StopCheckContext {
  readonly before: Snapshot;
  readonly after: Snapshot;
  readonly event: ClusterEvent;
  readonly outcome: ClusterOutcome;
  readonly summary: EventSummary | undefined;
}

export type StopConditionId =
  | 'chosen'
  | 'decided'
  | 'hole'
  | 'leader'
  | 'conflict'
  | 'answer'
  | 'violation';

/**
 * A condition for "Run until". It is evaluated on a single event, so it does not hold again at the
 * next.
 */
export interface StopCondition {
  readonly id: StopConditionId;
  /** Menu label. */
  label(labels: ProtocolLabels): string;
  /** Completes "No …", as in "no hole came". `position` is the protocol's word for a slot. */
  noun(position: string): PhraseOrString;
  isAvailable(snapshot: Snapshot): boolean;
  /** A sentence on what happened; null if the condition is not met. */
  describeIfMet(step: StopCheckContext): PhraseOrString | null;
}

const always = () => true;

/** In menu order. */
export const STOP_CONDITIONS: readonly StopCondition[] = [
  {
    id: 'chosen',
    label: ({ chosen }) => `A value is ${chosen} (no server sees it)`,
    noun: () => phrase`value became chosen`,
    isAvailable: always,
    describeIfMet: describeFirstChoice,
  },
  {
    id: 'decided',
    label: ({ Position, decided }) => `${Position} ${decided}: a server knows it`,
    noun: (position) => phrase`${position} was decided`,
    isAvailable: always,
    describeIfMet: describeFirstDecision,
  },
  {
    id: 'hole',
    label: () => 'A hole in a log',
    noun: () => 'hole came',
    isAvailable: always,
    describeIfMet: describeNewHole,
  },
  {
    id: 'leader',
    label: () => 'Another server leads',
    noun: () => 'change of leader occurred',
    isAvailable: ({ protocol }) => getProtocol(protocol).hasLeader,
    describeIfMet: describeNewLeader,
  },
  {
    id: 'conflict',
    label: () => 'Ballots in conflict: a rejection',
    noun: () => 'rejection came',
    isAvailable: always,
    describeIfMet: (step) =>
      describeFiredRule(step, getPresenter(step.after.protocol).events.conflictRules),
  },
  {
    id: 'answer',
    label: () => 'A client gets a reply',
    noun: () => 'client got a reply',
    isAvailable: ({ world }) => world.clerks.length > 0,
    describeIfMet: (step) => describeFiredRule(step, REPLY_RULES),
  },
  {
    id: 'violation',
    label: () => 'A rule is broken or safety is violated',
    noun: () => 'property was broken',
    isAvailable: always,
    describeIfMet: ({ before, after }) => {
      const main = getMainViolation(after.violations.slice(before.violations.length));
      return main && describeViolation(main);
    },
  },
];

function describeFirstChoice(step: StopCheckContext): PhraseOrString | null {
  for (const position of touched(step)) {
    const [choice] = getSlotFacts(step.after.facts, position).chosen;
    if (choice && getSlotFacts(step.before.facts, position).chosen.length === 0)
      return phrase`${formatShortEntry(choice.value)} is chosen in ${formatSlot(step, position)}.`;
  }
  return null;
}

function describeFirstDecision(step: StopCheckContext): PhraseOrString | null {
  for (const position of touched(step)) {
    const [first] = getSlotFacts(step.after.facts, position).learned;
    if (first && getSlotFacts(step.before.facts, position).learned.length === 0)
      return phrase`${formatShortEntry(first.value)} is decided in ${formatSlot(step, position)}: ${formatAddress(first.server)} is the first to know it.`;
  }
  return null;
}

function touched({ before, after, event, outcome }: StopCheckContext): readonly number[] {
  const { node } = outcome;
  if (node === null || isClerk(node)) return [];
  return getTouchedSlots({ before: before.world, event, outcome, after: after.world }, node);
}

const formatSlot = ({ after }: StopCheckContext, position: number) =>
  `${slotNoun(after)} ${position}`;

/** The same in every vocabulary. */
const slotNoun = ({ protocol }: Snapshot) => getProtocolLabels(protocol).position;

/** A server has decided a slot beyond one that it has not. */
function describeNewHole(step: StopCheckContext): string | null {
  const { node } = step.outcome;
  if (node === null || isClerk(node)) return null;
  const [was, is] = [step.before, step.after].map(({ world }) => getServerDataAt(world, node));
  if (!is) return null;
  const known = was ? getLastDecidedSlot(was) : -1;
  const last = getLastDecidedSlot(is);
  for (let at = Math.max(getFirstRetainedSlot(is), known + 1); at < last; at++)
    if (isHole(is, at)) return `${formatAddress(node)} has a hole in ${formatSlot(step, at)}.`;
  return null;
}

function describeNewLeader({ before, after, outcome }: StopCheckContext): string | null {
  const { node } = outcome;
  if (node === null || leads(before, node) || !leads(after, node)) return null;
  const state = getServerState(after.world, node);
  const ballot = (state && getProtocolOf(state).getCampaign(state)?.ballot) ?? null;
  return `${formatAddress(node)} leads with ${formatBallot(ballot)}.`;
}

function leads({ world }: Snapshot, server: Address): boolean {
  const state = getServerState(world, server);
  return state !== null && isLeading(state);
}

const REPLY_RULES: readonly string[] = ['clerk.return'];

/** The description of the first of these rules that fired. */
function describeFiredRule(
  { summary }: StopCheckContext,
  rules: readonly string[],
): PhraseOrString | null {
  const item = summary?.details.find(({ rule }) => rules.includes(rule));
  return item ? describeSummaryItem(item) : null;
}

/** Stops at every event that matches all the given fields. */
export interface Breakpoint {
  readonly kind?: string;
  readonly peer?: Address;
  readonly position?: number;
}

function queryOf({ kind, peer, position }: Breakpoint): EventQuery {
  return {
    kinds: kind === undefined ? [] : [kind.toLowerCase()],
    peers: peer === undefined ? [] : [peer],
    slots: position === undefined ? [] : [position],
    ballots: [],
    words: [],
  };
}

/** "p2a, S2, slot 3". */
export function formatBreakpoint(
  { kind, peer, position }: Breakpoint,
  { position: word }: Pick<ProtocolLabels, 'position'>,
): PhraseOrString {
  const where = [
    ...(peer === undefined ? [] : [formatAddress(peer)]),
    ...(position === undefined ? [] : [`${word} ${position}`]),
  ].join(', ');
  if (kind === undefined) return where;
  return phrase`${toPhrase(kind)}${where && `, ${where}`}`;
}

export function findMatchingBreakpoint(
  breakpoints: readonly Breakpoint[],
  candidate: SearchableEvent,
): Breakpoint | undefined {
  return breakpoints.find((breakpoint) => matchesEventQuery(queryOf(breakpoint), candidate));
}

export function isSameBreakpoint(a: Breakpoint, b: Breakpoint): boolean {
  return a.kind === b.kind && a.peer === b.peer && a.position === b.position;
}

/** A condition, the next breakpoint, an event index or a time. */
export type RunGoal =
  | { readonly condition: StopConditionId }
  | { readonly breakpoint: 'next' }
  | { readonly event: number }
  | { readonly time: Micros };

/** For example, "No hole came". */
export function describeMissedGoal(goal: RunGoal, snapshot: Snapshot): PhraseOrString {
  if ('event' in goal) return `Event ${goal.event} was not reached`;
  if ('time' in goal) return `${microsToMs(goal.time)} ms was not reached`;
  if ('breakpoint' in goal) return 'No breakpoint was met';
  const asked = STOP_CONDITIONS.find(({ id }) => id === goal.condition);
  return phrase`No ${asked?.noun(slotNoun(snapshot)) ?? goal.condition}`;
}
