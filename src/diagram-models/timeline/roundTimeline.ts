import { getMessageSlots, isMessageAboutSlot } from '../../cluster/messages';
import { isClerk } from '../../protocol-api/clerkCalls';
import { getStanding } from '../../session/facts/busyRunQueries';
import type { CatchUp } from '../../session/facts/catchUps';
import { countRequests, findRoundStart } from '../../session/facts/openRound';
import { getMessageFateAt, type TracedMessage } from '../../session/history/runTrace';
import { isUnscripted } from '../../session/history/slides';
import { countSlotEvents, isPresent, type SlotEvent } from '../../session/history/slotTrace';
import { getHighestSlot } from '../../session/snapshot/logCells';
import { microsToMs } from '../../sim/time';
import type { Stretch } from '../../ui/diagrams/columns/model';
import type {
  Moment,
  TimelineArrow,
  TimelineModel,
  TimelineSpan,
} from '../../ui/diagrams/timeline/model';
import { getStretches, goBackTo } from '../columns/columnParts';
import { describeHoles } from '../columns/instanceColumns';
import { buildRoundHistory } from '../columns/laterCatchUps';
import { ENTRIES_BESIDE_ROUND } from '../columns/routineColumns';
import {
  buildTimelineModel,
  type TimelineOptions,
  type TimelineSource,
} from './buildTimelineModel';
import { type BusyRound, findBusyStart, noteCatchUp, rankColumns } from './busyRound';
import { toColumnSource } from './columnTimeline';
import { noteIgnoredRequest } from './ignoredRequest';
import { getRoundPhases } from './roundPhases';
import { findTimerRace } from './timerRace';

/** The round that *Messages* draws as arrows. */
export interface OpenRound {
  /** Null while a request has not been given a slot. */
  readonly slot: number | null;
  /** The event at which the current request began. */
  readonly requestedAt: number;
  /** The id of a message that is drawn whatever its slot, because the user has stepped to it. */
  readonly exempt: number | undefined;
  /** The ids of messages that outlast their round, because the user holds them or has just released them. */
  readonly delayed: readonly number[];
  /** Null unless Keep sending is on. */
  readonly busy: BusyRound | null;
  /** A script has chosen this round. The slots that follow it get no column, which would stand before it. */
  readonly isScripted: boolean;
}

/**
 * *Messages*: one slot's round as arrows, with the run before it as columns.
 * @param options what would be drawn if all slots were arrows
 */
export function buildRoundTimeline(
  source: TimelineSource,
  options: TimelineOptions & Required<Pick<TimelineOptions, 'getEmphasis' | 'focusStep'>>,
  { slot, requestedAt, exempt, delayed, busy, isScripted }: OpenRound,
): TimelineModel {
  const { trace } = source;
  const { lastStep } = options;
  const seen = toColumnSource(goBackTo(source, lastStep));
  const ownStart = findRoundStart(seen, slot);
  const roundStart = busy ? findBusyStart(seen, busy, ownStart) : ownStart;
  const start = Math.min(lastStep, Math.max(options.firstStep ?? 0, roundStart));
  function isInRound(traced: TracedMessage): boolean {
    const { id, message, sentEventIndex, from, endEventIndex } = traced;
    if (id === exempt || delayed.includes(id)) return true;
    if (busy?.drops.some((drop) => drop.id === id && drop.eventIndex >= start)) return true;
    if (busy?.carriers.includes(id)) return (endEventIndex ?? Infinity) >= start;
    const isAboutRound = slot !== null && isMessageAboutSlot(message, slot);
    if (getMessageSlots(message) && !isAboutRound) return false;
    // The message that starts a round may have been sent before the last round closed.
    const startsRound = isClerk(from) || isReplicasProposal(traced);
    return sentEventIndex >= start || (startsRound && (endEventIndex ?? Infinity) >= start);
  }
  // The election that opens a new run stays plain, because the experiments' cards stand above it.
  const isOpening = !isScripted && trace.requests.length + trace.actions.length === 0;
  // Columns that come and go would push each routine round to another place.
  const hidesColumns = busy?.isRoutine === true;
  const race = hidesColumns || isScripted || isOpening ? null : findTimerRace(seen, slot, start);
  function getEmphasis(message: TracedMessage): ReturnType<typeof options.getEmphasis> {
    if (!isInRound(message)) return busy?.isAlongside(message) ? 'pale' : 'absent';
    if (busy?.isStaleReply(message)) return 'absent';
    if (busy?.isSpareCopy(message)) return 'pale';
    const emphasis = options.getEmphasis(message);
    const isNeeded = emphasis === 'evidence' || emphasis === 'pointed';
    return !isNeeded && race?.isLosersMessage(message) ? 'absent' : emphasis;
  }
  const needsTitle = slot !== null && getHighestSlot(seen.snapshot) > seen.terms.first;
  const model = buildTimelineModel(source, {
    ...options,
    firstStep: start,
    focusStep: Math.max(start, options.focusStep),
    keptStep: options.keptStep === undefined ? undefined : Math.max(start, options.keptStep),
    notedSlot: slot,
    getEmphasis,
    style: { ...options.style, slotNaming: 'never', hasFootnote: false },
  });

  const standing = getStanding(seen, Math.max(0, model.firstStep - 1));
  const inColumns = (busy?.catchUps ?? []).filter(({ since }) => since < model.firstStep);
  function belongsToRound(event: SlotEvent): boolean {
    if (event.eventIndex < model.firstStep) return false;
    // The column has as many slots as the caption counts, even if one of them is the round's.
    if (inColumns.some((catchUp) => isPartOfCatchUp(event, catchUp))) return false;
    if (!('slot' in event) || event.slot === slot) return true;
    // In a column, this decision would stand before the repair that made it possible.
    const server = standing.servers[event.server - 1];
    const wasAbsent = server !== undefined && !isPresent(server);
    if (wasAbsent && event.kind === 'decision' && !event.isFirst) return true;
    return isScripted && slot !== null && event.slot > slot;
  }
  // Beside the first request, the thick lane shows the leader, and a click beside its column would undo
  // that request. Beside later ones, the column shows that one phase 1 serves them all. Under Keep
  // sending it would appear only with a fault, which has nothing to do with it.
  const omitsElection = busy !== null || countRequests(trace, lastStep) < 2;
  const isFirstElection = ({ kind, eventIndex }: SlotEvent): boolean =>
    omitsElection && kind === 'lead' && eventIndex < (trace.requests[0]?.eventIndex ?? 0);
  // The column of futile attempts must not take the votes that the repair has made possible.
  const followsRepair = start > 0 && start === busy?.resumedAt;
  const past = followsRepair ? toColumnSource(goBackTo(source, start - 1)) : seen;
  const firstPhase = model.arrows.find(({ category }) => ['prepare', 'accept'].includes(category));
  const { columns: history, notes } = buildRoundHistory(past, {
    minEntries: ENTRIES_BESIDE_ROUND,
    isBesideRound: true,
    isLeftOut: (event) =>
      belongsToRound(event) || isFirstElection(event) || race?.isLosersProposal(event) === true,
    requestsFrom: requestedAt,
    // A note before the picture's first event would have no place.
    arrowsFrom: firstPhase && Math.max(firstPhase.sent.step, model.firstStep),
  });
  const all = race ? { ...history, columns: [...history.columns, race.column] } : history;
  const columns = busy ? rankColumns(all, busy) : all;
  const stubs = model.arrows.filter(({ id, focus }) => {
    const message = trace.messages[id - 1] as TracedMessage;
    // A client's request to a server that is down is why the client has to retry.
    const isNeeded =
      focus === 'evidence' || focus === 'pointed' || (focus !== 'past' && isClerk(message.from));
    return !isNeeded && isSentToDownServer(seen, message);
  });
  /** Under the round's title, a delayed message would seem to belong to the round's slot. */
  function nameOtherSlot(arrow: TimelineArrow): TimelineArrow {
    const isDropped = busy?.drops.some(({ id }) => id === arrow.id);
    const mayBeOfOtherSlot =
      isDropped || delayed.includes(arrow.id) || busy?.carriers.includes(arrow.id);
    if (!mayBeOfOtherSlot) return arrow;
    const [own, last] =
      getMessageSlots((trace.messages[arrow.id - 1] as TracedMessage).message) ?? [];
    if (own === undefined || own === slot || own !== last) return arrow;
    // A forgotten slot is rejected whatever its ballot, so the promise would suggest a false reason.
    const lines = arrow.category === 'reject' ? arrow.lines.slice(0, 1) : arrow.lines;
    return {
      ...arrow,
      lines: [...lines, [{ text: `in ${seen.terms.position} ${own}`, tone: 'strong' }]],
    };
  }
  const arrows = model.arrows.filter((arrow) => !stubs.includes(arrow)).map(nameOtherSlot);
  const namesCauses = isUnscripted(source.scenario);
  const ignored =
    namesCauses && !options.filter.showsRoutine ? noteIgnoredRequest(seen, arrows) : [];
  const catchUps = (busy?.catchUps ?? [])
    .filter(({ since }) => since >= model.firstStep)
    .map((catchUp) => noteCatchUp(seen, catchUp));
  // To the right of the column that has filled it, a hole would seem to have come back.
  const holes = getHoleSpans(seen, model.firstStep, belongsToRound).filter(
    ({ lane, to }) => to === null || inColumns.every(({ server }) => server !== lane),
  );
  return {
    ...model,
    arrows,
    notes: [...model.notes, ...notes, ...catchUps, ...ignored].sort(
      (a, b) => a.at.step - b.at.step,
    ),
    phases: isOpening ? [] : getRoundPhases(seen, slot, arrows),
    stubs,
    namesFirstStub: namesCauses,
    namesPhases: true,
    spans: [...model.spans, ...holes],
    columns: hidesColumns ? undefined : columns,
    openSlot: slot,
    title: needsTitle ? `${seen.terms.position} ${slot}` : undefined,
  };
}

const isPartOfCatchUp = (event: SlotEvent, { server, missed }: CatchUp): boolean =>
  event.kind === 'decision' && event.server === server && missed.includes(event.slot);

export const isReplicasProposal = ({ message }: TracedMessage): boolean =>
  message.kind === 'propose';

function isSentToDownServer(
  { trace, eventIndex }: TimelineSource,
  message: TracedMessage,
): boolean {
  const { to, sentEventIndex } = message;
  if (getMessageFateAt(message, eventIndex) === 'received') return false;
  const standing = trace.slotEvents[countSlotEvents(trace.slotEvents, sentEventIndex) - 1]?.after;
  const isDownNow =
    trace.slotEvents[countSlotEvents(trace.slotEvents, eventIndex) - 1]?.after.servers[to - 1]
      ?.status === 'crashed';
  const willBeLost = isDownNow || getMessageFateAt(message, eventIndex) !== 'underWay';
  return standing?.servers[to - 1]?.status === 'crashed' && willBeLost;
}

/** The holes go on from the columns into the arrows, until their servers decide. */
function getHoleSpans(
  { trace, records, eventIndex }: TimelineSource,
  firstStep: number,
  belongsToRound: (event: SlotEvent) => boolean,
): readonly TimelineSpan[] {
  const first = Math.max(1, countSlotEvents(trace.slotEvents, firstStep - 1));
  const start = (trace.slotEvents[first - 1] as SlotEvent).after;
  const events = trace.slotEvents.slice(first, countSlotEvents(trace.slotEvents, eventIndex));
  const changes = events.map(({ eventIndex: position, after }) => ({ position, after }));
  const stretches = getStretches('hole', describeHoles, start, changes);
  /** A late decision of an earlier round stands in its column, and so does the start of the hole that it reveals. */
  function beginsInColumn(stretch: Stretch): boolean {
    const causes = events.filter((event) => event.eventIndex === stretch.from);
    const isFirstOnLane = stretches.find(({ lane }) => lane === stretch.lane) === stretch;
    return isFirstOnLane && !causes.some(belongsToRound);
  }
  const getMoment = (step: number): Moment => ({
    step,
    time: microsToMs(records.eventAt(step)?.at ?? 0),
  });
  return stretches.map((stretch) => ({
    lane: stretch.lane,
    kind: 'hole',
    from: getMoment(beginsInColumn(stretch) ? -1 : stretch.from),
    to: stretch.to === null ? null : getMoment(stretch.to),
    label: stretch.label ?? '',
  }));
}
