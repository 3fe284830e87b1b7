import { max } from 'd3-array';
import { getFirstChosenSlot } from '../../check/recordFacts';
import { describeMessage } from '../../cluster/presenters';
import { decodeOperation } from '../../paxos/kv';
import { type PhraseOrString, phrase } from '../../paxos/phrase';
import { formatValue } from '../../paxos/ruleText';
import { NO_OP, type Value } from '../../paxos/value';
import { getSlotFacts } from '../../protocol-api/historyVariables';
import { formatAddress } from '../../sim/address';
import { choosePicture } from '../explanation/choosePicture';
import { listCatchUpProposals } from '../explanation/recovery';
import { type ClusterStanding, countSlotEvents, type SlotEvent } from '../indexes/slotTrace';
import { getLogProgress } from '../queries/logMarkers';
import type { Consequence, OutcomeSource } from './consequences';
import { getProtocolLabels } from './protocolLabels';

/** More results than this do not fit in a caption. */
const MAX_RESULTS = 4;
const MAX_SLOT_EVENTS = 200;
const MAX_RECENT_MESSAGES = 300;

const FILLED_BY_NO_OP = 'a no-op filled the hole';
const HOLE = 'a hole';
const DUPLICATE = ' again, a duplicate';
const PLURALS: ReadonlyMap<PhraseOrString, string> = new Map([
  [FILLED_BY_NO_OP, 'no-ops filled the holes'],
  [HOLE, 'holes'],
]);

/** The events of the slots that a caption is about, each with how the cluster stood before it. */
interface Story {
  readonly events: readonly (SlotEvent & { readonly before: ClusterStanding })[];
  readonly now: ClusterStanding;
}

function getStory(source: OutcomeSource): Story {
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
 * One clause for each slot's result, if the latest requests involved several slots or a hole.
 * Empty otherwise, and once the user has moved on to another fault.
 */
export function describeSlots(source: OutcomeSource): readonly Consequence[] {
  const story = getStory(source);
  const involved = story.events.flatMap((event) => {
    const isNews =
      event.kind === 'proposal' ? !event.isRedundant : event.kind === 'decision' && event.isFirst;
    return isNews && 'slot' in event ? event : [];
  });
  const endedAt = Math.max(
    max(involved, ({ eventIndex }) => eventIndex) ?? -1,
    ...source.requests.map((one) => one.endedAt),
  );
  const hasMovedOn = (source.actions[0]?.eventIndex ?? 0) > endedAt;
  if (involved.length === 0 || hasMovedOn) return [];

  const slots = new Set(involved.map(({ slot }) => slot));
  for (const slot of [...slots]) {
    // A hole is told together with the decision that waits, or has waited, for it.
    const wasHole = involved.some((one) => one.slot === slot && hasHoleIn(one.before, slot));
    if (wasHole) slots.add(slot + 1);
    const isAfterHole =
      slot > getProtocolLabels(source.snapshot.protocol).first && isUndecided(source, slot - 1);
    if (isAfterHole && !isUndecided(source, slot)) slots.add(slot - 1);
  }
  if (slots.size < 2) return [];
  const results = [...slots]
    .sort((a, b) => a - b)
    .map((slot) => ({ slot, text: describeSlot(source, story, slot) }));
  const sentences = joinEqualNeighbours(
    results,
    getProtocolLabels(source.snapshot.protocol).Position,
  );
  if (sentences.length > MAX_RESULTS) return [];
  return sentences.map((text) => ({
    at: source.eventIndex,
    text,
    isRequired: true,
    isListed: true,
  }));
}

/** Says so if a server that was behind has had to try the request in decided slots first. */
export function describeCatchUpByProposing(
  source: OutcomeSource,
): readonly Consequence[] | undefined {
  const proposals = listCatchUpProposals(source);
  const [first, last] = [proposals[0], proposals.at(-1)];
  if (!first || !last || choosePicture(source).picture !== 'instances') return undefined;
  const { position } = getProtocolLabels(source.snapshot.protocol);
  const text = `${formatAddress(first.server)} was behind: it proposed ${formatValue(first.value)} in ${position}s ${first.slot} to ${last.slot}, lost, and so learned their values`;
  const hasLearned = getSlotFacts(source.snapshot.facts, last.slot).learned.some(
    ({ server }) => server === first.server,
  );
  // A slot may have been decided for the request itself, through another server.
  const hasLost = proposals.every(
    ({ slot, value }) => getSlotFacts(source.snapshot.facts, slot).learned[0]?.value !== value,
  );
  return hasLearned && hasLost ? [{ at: first.eventIndex, text }] : undefined;
}

const isUndecided = ({ snapshot }: OutcomeSource, slot: number): boolean =>
  getSlotFacts(snapshot.facts, slot).learned.length === 0;

interface SlotResult {
  readonly slot: number;
  readonly text: PhraseOrString;
}

function joinEqualNeighbours(
  results: readonly SlotResult[],
  term: string,
): readonly PhraseOrString[] {
  const runs: SlotResult[][] = [];
  for (const result of results) {
    const last = runs.at(-1)?.at(-1);
    const continuesRun =
      last?.slot === result.slot - 1 && last.text === result.text && PLURALS.has(result.text);
    if (continuesRun) runs.at(-1)?.push(result);
    else runs.push([result]);
  }
  return runs.map((run) => {
    const { slot, text } = run[0] as SlotResult;
    if (run.length === 1) return phrase`${term} ${slot}: ${text}`;
    return `${term}s ${slot} ${run.length === 2 ? 'and' : 'to'} ${slot + run.length - 1}: ${PLURALS.get(text)}`;
  });
}

function describeSlot(source: OutcomeSource, { now }: Story, slot: number): PhraseOrString {
  const { learned, chosen, proposed } = getSlotFacts(source.snapshot.facts, slot);
  const value = learned[0]?.value;
  if (value === undefined) {
    if (hasHoleIn(now, slot)) return HOLE;
    return chosen[0]
      ? phrase`${formatValue(chosen[0].value)} is chosen, but no server knows`
      : 'unfinished';
  }
  if (value === NO_OP) return hasHoleIn(now, slot) ? FILLED_BY_NO_OP : 'a no-op';
  const effect = describeEffect(source, slot, value);
  if (effect === DUPLICATE) return `${formatValue(value)}${effect}`;
  const instead = proposed.includes(NO_OP) ? ', not the no-op' : '';
  return phrase`${formatValue(value)}${instead}${effect}${describeDisplacement(source, slot, value)}`;
}

/** Says so if the value was first proposed in the slot before, which another value won. */
function describeDisplacement(
  { snapshot, trace }: OutcomeSource,
  slot: number,
  value: Value,
): string {
  const { position, first } = getProtocolLabels(snapshot.protocol);
  if (slot === first) return '';
  const { proposed, learned } = getSlotFacts(snapshot.facts, slot - 1);
  const winner = learned[0]?.value;
  const hasRival = winner !== undefined && winner !== value && winner !== NO_OP;
  if (!hasRival) return '';
  // In PMMC, a replica's proposal may lose before any leader has taken it up.
  const { sent } = snapshot.world;
  const wasSent = trace.messages
    .slice(Math.max(0, sent - MAX_RECENT_MESSAGES), sent)
    .flatMap(({ message }) => describeMessage(message).values)
    .some((one) => one.slot === slot - 1 && one.value === value);
  return wasSent || proposed.includes(value) ? `, having lost ${position} ${slot - 1}` : '';
}

/** What the store has done with a client's operation. */
function describeEffect(
  { snapshot, requests }: OutcomeSource,
  slot: number,
  value: Value,
): PhraseOrString {
  const { world, facts } = snapshot;
  const operation = decodeOperation(value);
  // A bug can apply an operation twice, or not at all.
  if (!operation || (world.broken ?? []).length > 0) return '';
  if (getFirstChosenSlot(facts, operation) < slot) return DUPLICATE;
  const isApplied = world.nodes.some(
    ({ address }) => (getLogProgress(snapshot, address).applied ?? -1) >= slot,
  );
  if (!isApplied) return phrase`, not applied yet`;
  const wasRetried = requests.some((one) => one.value === value && one.retry !== undefined);
  return wasRetried ? phrase`, applied once` : phrase`, applied`;
}

/** Says so if the last thing that happened is that a server learned a decision which it had missed. */
export function describeFilledHole(source: OutcomeSource): Consequence | undefined {
  const last = getStory(source).events.findLast(({ kind }) => kind === 'decision');
  if (last?.kind !== 'decision' || last.isFirst) return undefined;
  const { server, slot, eventIndex, before } = last;
  const hadHole = before.servers[server - 1]?.holes?.[0] === slot;
  const { facts, protocol } = source.snapshot;
  const [choice] = getSlotFacts(facts, slot).chosen;
  const [nextChoice] = getSlotFacts(facts, slot + 1).chosen;
  // If the slots were chosen out of order, the hole was everybody's, and its own result tells of it.
  const wasOwnHole = choice !== undefined && nextChoice !== undefined && choice.at < nextChoice.at;
  if (!hadHole || !wasOwnHole || getSlotFacts(facts, slot).proposed.includes(NO_OP))
    return undefined;
  const place = `${getProtocolLabels(protocol).position} ${slot}`;
  return {
    at: eventIndex,
    text: `${formatAddress(server)} caught up, which filled its hole in ${place}`,
    isRequired: true,
  };
}
