import { isClerk } from '#protocols/api/clerkCalls';
import type { Violation } from '#protocols/api/properties/property';
import { type ClusterEvent, type ClusterOutcome, getServerState } from '#protocols/api/world';
import { findHeadlineRule } from '#protocols/registry/describeRule';
import { getPresenter } from '#protocols/registry/presenters';
import { getProtocolOf } from '#protocols/registry/protocols';
import { getSlotState, getTouchedSlots } from '#protocols/registry/serverQueries';
import { formatBallot } from '#protocols/shared/ballot';
import { inSlot, type PhraseOrString, phrase } from '#protocols/shared/phrase';
import { formatServers, nameValue } from '#protocols/shared/ruleText';
import type { Explanation, RuleFacts } from '#simulator/actor';
import { type Address, formatAddress } from '#simulator/address';
import { findEnvelope } from '#simulator/world';
import type { BranchRecords } from '../../history/branchRecords.ts';
import { hasLostDisk } from '../../history/slotTrace.ts';
import { getMainViolation } from '../../safety/mainViolation.ts';
import { type ChosenValue, getSlotFacts } from '../../safety/recordFacts.ts';
import type { EventStep, Snapshot } from '../../scenario/run.ts';
import { getMessageSlot } from '../../snapshot/messageTitles.ts';
import { getProtocolLabels } from '../../snapshot/protocolLabels.ts';
import {
  describeEnvironmentEvent,
  describeMessageLoss,
  describeStillInFlight,
} from './describeEnvironment.ts';
import { describeChosenValue } from './factWords.ts';
import { describeLostDecision } from './lostDecision.ts';
import { toSentence } from './toSentence.ts';
import { describeViolation } from './violationSummaries.ts';

/**
 * The protocol rules that fired in one event, and their facts. The narrator turns this into text on
 * demand.
 */
export interface EventSummary {
  /**
   * The most important thing that happened in the event, which becomes its one-sentence summary.
   */
  readonly headline: EventSummaryItem;
  /**
   * The instance to name in a prefix such as "Instance 2:" before the event's one-sentence summary.
   * It is null if the run has only one instance, or if the sentence already names one.
   */
  readonly instance: number | null;
  /** Every rule that fired, in order, plus dropped messages and violations. */
  readonly details: readonly EventSummaryItem[];
  /**
   * A sentence that says which value became chosen in this event, or null if none did. Only an
   * outside observer can see that a value is chosen.
   */
  readonly chosen: PhraseOrString | null;
}

/**
 * One item of an event's summary: either a protocol rule that fired at a node, with its facts, or
 * ready-made text.
 */
export type EventSummaryItem =
  | { readonly rule: string; readonly node: Address; readonly because: RuleFacts }
  /**
   * An item with ready-made text. Its `rule` is the id of a violated property, or `network.`
   * followed by what happened to a message, as in `network.lost`.
   */
  | { readonly rule: string; readonly said: PhraseOrString };

/**
 * Caches each event's summary. The key is the snapshot after the event, so an entry lasts as long
 * as the history keeps that snapshot.
 */
const SUMMARIES = new WeakMap<Snapshot, EventSummary>();

/**
 * Returns the summary of the event at this index of the branch, or undefined if there is no such
 * event.
 */
export function getEventSummary(
  records: BranchRecords,
  eventIndex: number,
): EventSummary | undefined {
  const event = records.eventAt(eventIndex);
  const outcome = records.recordAt(eventIndex);
  const after = records.snapshotAt(eventIndex);
  if (!event || !outcome || !after) return undefined;
  const known = SUMMARIES.get(after);
  if (known) return known;
  const summary = summarizeEvent(
    event,
    outcome,
    records.snapshotAt(eventIndex - 1) as Snapshot,
    after,
  );
  SUMMARIES.set(after, summary);
  return summary;
}

export function summarizeEvent(
  event: ClusterEvent,
  outcome: ClusterOutcome,
  before: Snapshot,
  after: Snapshot,
): EventSummary {
  const step = { event, outcome, before, after };
  const broken = after.violations.slice(before.violations.length);
  const chosen = chosenBy(step);
  const fired = outcome.explanations.map((explanation) => firedIn(explanation, step));
  const main = getMainViolation(broken);
  const violations = broken.map((one) => toSummaryItem(one, step, one === main));
  const worst = violations[broken.indexOf(main as Violation)];
  return {
    ...(worst ? { headline: worst, instance: null } : headlineOf(step, fired, chosen)),
    details: [...violations, ...fired, ...lossesOf(step)],
    chosen,
  };
}

function headlineOf(
  step: EventStep,
  fired: readonly EventSummaryItem[],
  chosen: PhraseOrString | null,
): Pick<EventSummary, 'headline' | 'instance'> {
  const mainRule = findHeadlineRule(fired.map(({ rule }) => rule));
  const first = fired.find(({ rule }) => rule === mainRule) ?? fired[0];
  const { decidingRules } = getPresenter(step.after.protocol).events;
  if (chosen && !decidingRules.includes(first?.rule ?? ''))
    return { headline: { rule: 'chosen', said: chosen }, instance: null };
  return toHeadline(first ?? { rule: 'environment', said: describeEnvironment(step) }, step);
}

/**
 * Makes an item the headline of its event's summary. The returned `instance` is the event's slot if
 * the run has several slots and the item's sentence names none. Otherwise it is null.
 */
export function toHeadline(
  headline: EventSummaryItem,
  step: EventStep,
): Pick<EventSummary, 'headline' | 'instance'> {
  return { headline, instance: needsInstanceLabel(headline, step) ? instanceOf(step) : null };
}

export function describeEnvironment({ event, outcome, before, after }: EventStep): PhraseOrString {
  const { protocol } = after;
  return describeEnvironmentEvent(event, {
    protocol,
    outcome,
    before: before.world,
    after: after.world,
  });
}

/**
 * Whether an event's one-sentence summary needs a prefix such as "Instance 2:". It does if the run
 * has several instances and the sentence names none.
 */
function needsInstanceLabel({ rule }: EventSummaryItem, { after }: EventStep): boolean {
  const { events } = getPresenter(after.protocol);
  return after.facts.instances.size > 1 && (events.omitsSlot?.(rule) ?? false);
}

function instanceOf({ event, before }: EventStep): number | null {
  if (!('wire' in event)) return getPresenter(before.protocol).events.getEventSlot?.(event) ?? null;
  const envelope = findEnvelope(before.world, event.wire);
  return envelope ? getMessageSlot(envelope.message) : null;
}

function firedIn({ rule, because }: Explanation, step: EventStep): EventSummaryItem {
  const node = step.outcome.node ?? 0;
  return { rule, node, because: { ...because, ...getContextFacts(because, node, step) } };
}

/**
 * Returns facts that the sentence for a protocol rule needs but that the rule itself cannot know,
 * such as the cluster's size and whether a bug is enabled.
 */
function getContextFacts(
  facts: RuleFacts,
  node: Address,
  { outcome, before, after }: EventStep,
): RuleFacts {
  const { seq } = facts;
  const { events } = getPresenter(after.protocol);
  return {
    servers: after.world.nodes.length,
    hasManualTimers: after.world.delivery === 'manual',
    hasBug: (after.world.broken ?? []).length > 0,
    ...events.getContextFacts?.(facts, getServerState(before.world, node), outcome),
    forgot: hasForgotten(node, typeof seq === 'number' ? seq : null, before),
  };
}

/**
 * True if the acceptor made a promise but no longer has it, because its disk was lost or did not
 * store it.
 */
function hasForgotten(node: Address, seq: number | null, { world, facts }: Snapshot): boolean {
  const state = getServerState(world, node);
  if (!state) return false;
  const { hasLeader, getPromises } = getProtocolOf(state);
  // A promise to a leader covers the whole log.
  if (hasLeader)
    return getPromises(state).length === 0 && (facts.followed[node - 1] ?? null) !== null;
  if (seq === null || getSlotState(state, seq)?.promised) return false;
  const { promises, ballots } = getSlotFacts(facts, seq);
  return (
    promises.some(({ acceptor }) => acceptor === node) ||
    ballots.some(({ acceptors }) => acceptors.includes(node))
  );
}

function lossesOf({ event, outcome, after }: EventStep): EventSummaryItem[] {
  const losses = outcome.posted.flatMap((posted) => {
    const loss = describeMessageLoss(posted);
    if (loss === null) return [];
    const description = phrase`${loss}${describeLostDecision(posted.wire, after.world)}`;
    return [{ rule: `network.${posted.fate}`, said: description }];
  });
  const arriving = describeStillInFlight(event, after.world);
  return arriving ? [...losses, { rule: 'network.underWay', said: arriving }] : losses;
}

/**
 * Converts a violation into an item of an event's summary. If the event is a restart with an empty
 * disk, the item for its main violation mentions the disk too, because that item replaces the
 * event's normal caption.
 */
function toSummaryItem(violation: Violation, step: EventStep, isMain: boolean): EventSummaryItem {
  const { event, after } = step;
  const sentence = describeViolation(violation, after.protocol);
  const tellsOfDisk = isMain && event.type === 'restart' && hasLostDisk(step);
  return {
    rule: violation.property,
    said: tellsOfDisk
      ? phrase`${sentence} ${formatAddress(event.node)} has restarted with an empty disk.`
      : sentence,
  };
}

/**
 * Returns a sentence that says which value became chosen in this event, or null if none did.
 * Choosing the already chosen value again in a later ballot does not count.
 */
function chosenBy({ event, outcome, before, after }: EventStep): PhraseOrString | null {
  if (outcome.node === null || isClerk(outcome.node)) return null;
  const step = { event, outcome, before: before.world, after: after.world };
  for (const seq of getTouchedSlots(step, outcome.node)) {
    const description = chosenIn(seq, outcome.node, before, after);
    if (description !== null) return description;
  }
  return null;
}

function chosenIn(
  seq: number,
  voter: Address,
  before: Snapshot,
  after: Snapshot,
): PhraseOrString | null {
  const earlier = getSlotFacts(before.facts, seq).chosen;
  const { chosen, learned } = getSlotFacts(after.facts, seq);
  const choice = chosen.at(-1);
  if (!choice || chosen.length === earlier.length) return null;
  if (earlier.some(({ value }) => value === choice.value)) return null;
  const unseen = learned.length === 0 ? ' — and no server knows it yet' : '';
  const [other] = earlier;
  const state = getServerState(before.world, voter);
  const vote = state && getSlotState(state, seq)?.vote;
  const replaced =
    vote &&
    vote.value !== choice.value &&
    phrase`, replacing ${formatAddress(voter)}’s vote for ${nameValue(vote.value)} at ${formatBallot(vote.ballot)}`;
  const though = other
    ? phrase`, although ${nameValue(other.value)} already was`
    : replaced || unseen;
  const { position } = getProtocolLabels(after.protocol);
  return toSentence(phrase`${describeChoice(choice, seq, position)}${though}`);
}

function describeChoice(
  { value, ballot, acceptors }: ChosenValue,
  seq: number,
  slot: string,
): PhraseOrString {
  const who = formatServers(acceptors.toSorted((a, b) => a - b));
  return phrase`${describeChosenValue(value)}${inSlot(slot, seq)}: ${who} accepted it at ${formatBallot(ballot)}`;
}
