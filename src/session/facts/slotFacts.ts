import { max, min, range, sort, sum } from 'd3-array';
import { getFirstChosenSlot } from '../../check/recordFacts';
import { isMessageAboutSlot } from '../../cluster/messages';
import { describeMessage } from '../../cluster/presenters';
import { isSameBallot } from '../../paxos/ballot';
import { decodeOperation } from '../../paxos/kv';
import { NO_OP, type Value } from '../../paxos/value';
import { getSlotFacts } from '../../protocol-api/historyVariables';
import { getProtocol } from '../../protocols/registry';
import type { Snapshot } from '../../scenario/run';
import type { Action } from '../history/externalEvents';
import { type ClusterStanding, countSlotEvents, type SlotEvent } from '../history/slotTrace';
import { getHighestSlot } from '../snapshot/logCells';
import { getHighestMin, getLogProgress } from '../snapshot/logMarkers';
import { getStanding } from './busyRunQueries';
import { choosePicture } from './choosePicture';
import { findContest, listDecisions } from './contest';
import type { ExplainedRun } from './explainRun';
import type { SlotFact, SlotValue } from './facts';
import { getRecentEvents } from './recentEvents';
import { listCatchUpProposals } from './recovery';

/** Bounds the work for a decision far beyond the log's end. */
const MAX_SLOTS_BACK = 1000;
/** More results than this do not fit in a caption. */
const MAX_RESULTS = 4;
const MAX_SLOT_EVENTS = 200;
const MAX_RECENT_MESSAGES = 300;

export const isUndecided = ({ facts }: Snapshot, slot: number): boolean =>
  getSlotFacts(facts, slot).learned.length === 0;

/** The slots below a decided one that no server has decided. */
export function listHolesBelow(snapshot: Snapshot, decided: number): readonly number[] {
  const start = Math.max(getHighestMin(snapshot), decided - MAX_SLOTS_BACK);
  return range(start, decided).filter((slot) => isUndecided(snapshot, slot));
}

/** The events of the slots that a caption is about, each with how the cluster stood before it. */
interface RecentHistory {
  readonly events: readonly (SlotEvent & { readonly before: ClusterStanding })[];
  readonly now: ClusterStanding;
}

function getRecentHistory(source: ExplainedRun): RecentHistory {
  const { trace, eventIndex, firstStep, requests } = source;
  const all = trace.slotEvents;
  // Proposals that overlap are told together, although the explanation follows only the latest.
  const since = requests.length > 0 ? Math.min(firstStep, choosePicture(source).since) : firstStep;
  const end = countSlotEvents(all, eventIndex);
  const start = Math.max(1, end - MAX_SLOT_EVENTS, countSlotEvents(all, since - 1));
  const events = all.slice(start, end).map((event) => {
    const before = (all[Math.max(0, countSlotEvents(all, event.eventIndex - 1) - 1)] as SlotEvent)
      .after;
    return { ...event, before };
  });
  return { events, now: (all[end - 1] as SlotEvent).after };
}

const hasHoleIn = ({ servers }: ClusterStanding, slot: number): boolean =>
  servers.some(({ lastDecided }) => lastDecided > slot);

/**
 * What came of each slot, if the latest requests involved several slots or a hole. Empty otherwise,
 * and once the user has moved on to another fault.
 */
export function findSlotResults(source: ExplainedRun): readonly SlotFact[] {
  const slots = listToldSlots(source);
  if (slots.length < 2) return [];
  const { now } = getRecentHistory(source);
  const results: SlotFact[] = [];
  for (const slot of slots) {
    const result = findSlotResult(source, now, slot);
    const merged = results.map((earlier) => mergeResults(earlier, result));
    const index = merged.findIndex((one) => one !== null);
    if (index < 0) results.push(result);
    else results[index] = merged[index] as SlotFact;
  }
  const regrouped = results.flatMap((result) => moveOriginals(result, results) ?? []);
  const size = sum(regrouped, (one) => (one.kind === 'decided' ? one.entries.length : 1));
  if (size > MAX_RESULTS) return [];
  return regrouped.map((one, i) => findUnblocked(source.snapshot, regrouped[i - 1], one) ?? one);
}

/** Null unless the result is one value that was chosen before the no-op just below it, and is applied now. */
function findUnblocked(
  snapshot: Snapshot,
  previous: SlotFact | undefined,
  result: SlotFact,
): SlotFact | null {
  if (previous?.kind !== 'filledHoles' || result.kind !== 'decided') return null;
  // A value that the no-op has replaced says more, and takes the caption's room.
  if (previous.lost !== null) return null;
  const [entry, other] = result.entries;
  if (!entry || other || previous.slots.at(-1) !== entry.slot - 1) return null;
  const hasWaited = getChosenAt(snapshot, entry.slot) < getChosenAt(snapshot, entry.slot - 1);
  const isNowApplied = entry.value !== NO_OP && isAppliedOnce(snapshot, entry.slot);
  return hasWaited && isNowApplied ? { kind: 'unblocked', ...entry } : null;
}

const getChosenAt = ({ facts }: Snapshot, slot: number): number =>
  getSlotFacts(facts, slot).chosen[0]?.at ?? Infinity;

/** In ascending order. */
function listToldSlots(source: ExplainedRun): readonly number[] {
  const { snapshot, requests, actions } = source;
  const involved = getRecentHistory(source).events.flatMap((event) => {
    const isNews =
      event.kind === 'proposal' ? !event.isRedundant : event.kind === 'decision' && event.isFirst;
    return isNews && 'slot' in event ? event : [];
  });
  const endedAt = Math.max(
    max(involved, ({ eventIndex }) => eventIndex) ?? -1,
    ...requests.map((one) => one.endedAt),
  );
  const hasMovedOn = (actions[0]?.eventIndex ?? 0) > endedAt;
  if (hasMovedOn) return [];
  const slots = new Set(involved.map(({ slot }) => slot));
  // A hole is told together with the decision that waits, or has waited, for it.
  for (const { slot, before } of involved) if (hasHoleIn(before, slot)) slots.add(slot + 1);
  const lowest = min(slots);
  if (lowest !== undefined)
    for (const slot of listHolesFilledBefore(snapshot, lowest)) slots.add(slot);
  const lastDecided = max([...slots].filter((slot) => !isUndecided(snapshot, slot)));
  const holes = lastDecided === undefined ? [] : listHolesBelow(snapshot, lastDecided);
  return sort(new Set([...slots, ...holes]));
}

/** The no-ops just below one that has filled a hole. They stood in the way of the same decision. */
function listHolesFilledBefore(snapshot: Snapshot, slot: number): readonly number[] {
  const waitingSince = getChosenAt(snapshot, slot + 1);
  if (!holdsNoOp(snapshot, slot)) return [];
  const below = range(slot - 1, Math.max(-1, slot - MAX_SLOTS_BACK), -1);
  const end = below.findIndex(
    (one) => !holdsNoOp(snapshot, one) || getChosenAt(snapshot, one) < waitingSince,
  );
  return end < 0 ? below : below.slice(0, end);
}

/** The actions that bear on the told slots. Overlapping requests may have met some before the latest one began. */
export function listSlotActions(source: ExplainedRun): readonly Action[] {
  if (source.actions.length === 0) return [];
  const slots = listToldSlots(source);
  const { actions } = getRecentEvents(source, null);
  const start = actions.findIndex(
    ({ message }) => message && slots.some((slot) => isMessageAboutSlot(message.message, slot)),
  );
  const since = start < 0 ? [] : actions.slice(start);
  return since.length > source.actions.length ? since : source.actions;
}

function findSlotResult(source: ExplainedRun, now: ClusterStanding, slot: number): SlotFact {
  const { snapshot } = source;
  const { learned, chosen, proposed } = getSlotFacts(snapshot.facts, slot);
  const value = learned[0]?.value;
  const slots = [slot];
  if (value === undefined) {
    if (hasHoleIn(now, slot)) return { kind: 'holes', slots };
    const [choice] = chosen;
    return choice
      ? { kind: 'unnoticedChoices', entries: [{ slot, value: choice.value }] }
      : { kind: 'undecided', slots };
  }
  if (value === NO_OP && wasHole(source, slot)) {
    const lost = proposed.find((one) => one !== NO_OP && !isChosenAnywhere(snapshot, one));
    return { kind: 'filledHoles', slots, lost: lost ?? null };
  }
  const operation = decodeOperation(value);
  if (operation && getFirstChosenSlot(snapshot.facts, operation) < slot)
    return { kind: 'duplicate', value, slots, isApplied: isAppliedOnce(snapshot, slot) };
  if (hasLostSlot(source, slot - 1, value)) return { kind: 'displaced', slot, value };
  // Beside a no-op, the question is why this slot did not get one too.
  const isBesideNoOp = [slot - 1, slot + 1].some((one) => holdsNoOp(snapshot, one));
  if (isBesideNoOp && wasChosenByAdoption(source, slot)) return { kind: 'recovered', slot, value };
  return { kind: 'decided', entries: [{ slot, value }] };
}

const holdsNoOp = ({ facts }: Snapshot, slot: number): boolean =>
  getSlotFacts(facts, slot).learned[0]?.value === NO_OP;

function wasChosenByAdoption(source: ExplainedRun, slot: number): boolean {
  const [choice] = getSlotFacts(source.snapshot.facts, slot).chosen;
  const winner =
    choice &&
    findContest(source, slot)?.ballots.find(({ ballot }) => isSameBallot(ballot, choice.ballot));
  return winner?.proposal?.basis === 'forced';
}

/** A slot that was decided before any later one has never been a hole, unless a new leader found it empty. */
function wasHole(source: ExplainedRun, slot: number): boolean {
  const { hasLeader } = getProtocol(source.snapshot.protocol);
  const decidedAt = hasLeader ? undefined : listDecisions(source, slot)[0]?.eventIndex;
  return hasHoleIn(getStanding(source, decidedAt ?? source.eventIndex), slot);
}

/** Null unless one clause can tell both. */
function mergeResults(earlier: SlotFact, later: SlotFact): SlotFact | null {
  if (earlier.kind === later.kind && 'entries' in earlier && 'entries' in later)
    return { ...earlier, entries: [...earlier.entries, ...later.entries] };
  if (earlier.kind !== later.kind || !('slots' in earlier && 'slots' in later)) return null;
  const isOtherValue = 'value' in earlier && 'value' in later && earlier.value !== later.value;
  const hasLoss = [earlier, later].some((one) => one.kind === 'filledHoles' && one.lost !== null);
  return isOtherValue || hasLoss ? null : { ...later, slots: [...earlier.slots, ...later.slots] };
}

/** An operation's first slot is told with its duplicates. Null if nothing else is left of the result. */
function moveOriginals(result: SlotFact, all: readonly SlotFact[]): SlotFact | null {
  if (result.kind === 'duplicate') {
    const originals = all.flatMap(listEntries).filter(({ value }) => value === result.value);
    return { ...result, slots: [...originals.map(({ slot }) => slot), ...result.slots] };
  }
  const hasDuplicate = ({ value }: SlotValue): boolean =>
    all.some((one) => one.kind === 'duplicate' && one.value === value);
  if (result.kind === 'displaced' || result.kind === 'recovered')
    return hasDuplicate(result) ? null : result;
  if (result.kind !== 'decided') return result;
  const entries = result.entries.filter((entry) => !hasDuplicate(entry));
  return entries.length > 0 ? { ...result, entries } : null;
}

function listEntries(result: SlotFact): readonly SlotValue[] {
  if (result.kind === 'displaced' || result.kind === 'recovered') return [result];
  return result.kind === 'decided' ? result.entries : [];
}

function isChosenAnywhere(snapshot: Snapshot, value: Value): boolean {
  const last = getHighestSlot(snapshot);
  return range(Math.max(0, last - MAX_SLOTS_BACK), last + 1).some(
    (slot) => getSlotFacts(snapshot.facts, slot).chosen[0]?.value === value,
  );
}

/** A bug can apply an operation twice, or not at all. */
function isAppliedOnce(snapshot: Snapshot, slot: number): boolean {
  const { broken = [], nodes } = snapshot.world;
  const isPassed = nodes.some(
    ({ address }) => (getLogProgress(snapshot, address).applied ?? -1) >= slot,
  );
  return isPassed && broken.length === 0;
}

/** Whether the value was proposed in the slot, and another value won it. */
function hasLostSlot({ snapshot, trace }: ExplainedRun, slot: number, value: Value): boolean {
  if (value === NO_OP || slot < getProtocol(snapshot.protocol).first) return false;
  const { proposed, learned } = getSlotFacts(snapshot.facts, slot);
  const winner = learned[0]?.value;
  if (winner === undefined || winner === value || winner === NO_OP) return false;
  // In PMMC, a replica's proposal may lose before any leader has taken it up.
  const { sent } = snapshot.world;
  const wasSent = trace.messages
    .slice(Math.max(0, sent - MAX_RECENT_MESSAGES), sent)
    .flatMap(({ message }) => describeMessage(message).values)
    .some((one) => one.slot === slot && one.value === value);
  return wasSent || proposed.includes(value);
}

/** A fact, and the event that it is about. */
interface TimedFact {
  readonly fact: SlotFact;
  readonly eventIndex: number;
}

/** Null unless a server that was behind has had to try the request in decided slots first. */
export function findLearningByProposing(source: ExplainedRun): TimedFact | null {
  const proposals = listCatchUpProposals(source);
  const [first] = proposals;
  if (!first) return null;
  const { picture } = choosePicture(source);
  // Beside an undisturbed round, Messages has a column for a single attempt.
  const isUndisturbed = source.actions.every((one) => one.eventIndex < first.eventIndex);
  const isBesideRound = picture === 'messages' && proposals.length === 1 && isUndisturbed;
  if (picture !== 'instances' && !isBesideRound) return null;
  const { server, value, eventIndex } = first;
  const slots = proposals.map(({ slot }) => slot);
  const decisions = slots.map((slot) => getSlotFacts(source.snapshot.facts, slot).learned);
  const hasLearned = decisions.at(-1)?.some((one) => one.server === server);
  // A slot may have been decided for the request itself, through another server.
  const hasLost = decisions.every(([decision], i) => decision?.value !== proposals[i]?.value);
  if (!hasLearned || !hasLost) return null;
  return { fact: { kind: 'learnedByProposing', server, value, slots }, eventIndex };
}

/** Null unless the last thing that happened is that a server learned a decision which it had missed. */
export function findFilledOwnHole(source: ExplainedRun): TimedFact | null {
  const last = getRecentHistory(source).events.findLast(({ kind }) => kind === 'decision');
  if (last?.kind !== 'decision' || last.isFirst) return null;
  const { server, slot, eventIndex, before } = last;
  const hadHole = before.servers[server - 1]?.holes?.[0] === slot;
  const { facts } = source.snapshot;
  const [choice] = getSlotFacts(facts, slot).chosen;
  const [nextChoice] = getSlotFacts(facts, slot + 1).chosen;
  // If the slots were chosen out of order, the hole was everybody's, and its own result tells of it.
  const wasOwnHole = choice !== undefined && nextChoice !== undefined && choice.at < nextChoice.at;
  if (!hadHole || !wasOwnHole || getSlotFacts(facts, slot).proposed.includes(NO_OP)) return null;
  return { fact: { kind: 'ownHoleFilled', server, slot }, eventIndex };
}
