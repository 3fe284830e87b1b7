import { isCopy } from '#engine/narration/facts/ballots/contest';
/*
 * Builds the column of the *Ballots* view in which servers learn the slot's value. The column also
 * shows the decision messages that did not reach their receivers.
 */

import { getMessageFateAt, type TracedMessage } from '#engine/history/runTrace';
import type { DecisionEvent } from '#engine/history/slotTrace';
import { type AcceptorResponse, isVote } from '#engine/narration/facts/ballots/phases';
import { listMessagesSentAt } from '#engine/narration/facts/traceSelections';
import { formatValueLabel } from '#engine/narration/facts/valueBadges';
import { formatAddress } from '#simulator/address';
import { type Column, type ColumnMark, LATE_MARK } from '../../types/columns.ts';
import type { Label } from '../../types/marks.ts';
import { getJourney } from '../arrows/timelineArrows.ts';
import type { BallotContext } from './ballotContext.ts';
import {
  announcesDecision,
  getChip,
  getColumnMessage,
  getDecidedLabel,
  getLostMark,
  getSlotName,
  listAnnouncements,
} from './columnParts.ts';
import type { DecisionsEntry, PhaseHistoryEntry } from './phaseHistory.ts';

/**
 * Builds the *Ballots* column in which servers learn the slot's value. Returns null if a slide
 * hides all of the column's messages.
 */
export function getDecisionColumn(context: BallotContext, entry: DecisionsEntry): Column | null {
  const { terms, contest } = context;
  const { decisions } = entry;
  const first = decisions[0] as DecisionEvent;
  const passedOn = listAnnouncements(context, first);
  const isHidden = passedOn.length > 0 && passedOn.every((one) => context.isHidden?.(one));
  if (isHidden) return null;

  const announcements = passedOn.length > 0 ? passedOn : listCatchUpMessages(context, entry);
  const chip = getChip(context, first.value);
  const title: Label = [{ text: terms.decided, tone: 'decided' }];
  const marks = [
    ...decisions.map((decision) => getLearnedMark(context, decision)),
    ...announcements.flatMap((one) => getUndeliveredMark(context, one) ?? []),
  ];
  // A server that catches up later must not fold the ballots that explain the choice.
  const isFirst = context.entries.find(({ kind }) => kind === 'decisions') === entry;
  const replacesVote = decisions.some((one) => replacesOtherVote(context, one));
  const isRepetition = !isFirst && !replacesVote && contest.choices.length === 1;
  return {
    key: `decided ${first.eventIndex}`,
    name: `${terms.decided} ${formatValueLabel(first.value)}`,
    firstStep: first.eventIndex,
    lastStep: decisions.at(-1)?.eventIndex ?? first.eventIndex,
    heading: [title, [chip]],
    fullHeading: [title, [], [chip]],
    brief: { heading: [[{ text: '✓', tone: 'decided' }]] },
    slotName: getSlotName(context, contest.slot),
    marks: keepFirstOnEachLane(marks).sort((a, b) => a.lane - b.lane),
    line: { kind: 'solid', tone: 'decided', styleIndex: chip.styleIndex ?? null },
    importance: isFirst || replacesVote ? 'kept' : 'minor',
    noise: isRepetition ? 'message' : undefined,
    isRoutine: isRepetition,
    decidedValue: isFirst ? first.value : undefined,
    proposer: announcements[0]?.from,
  };
}

/**
 * If all servers in this entry learned the decision from one later broadcast, such as a resend
 * after a repair, returns that broadcast's messages. Returns none if they learned it in another
 * way, such as from a duplicate. It also returns none if the broadcast was sent before an earlier
 * fault column, because it would be drawn on the wrong side of that fault.
 */
function listCatchUpMessages(
  context: BallotContext,
  entry: DecisionsEntry,
): readonly TracedMessage[] {
  const { trace, contest, entries } = context;
  const causes = entry.decisions.map(({ causeId }) => trace.messages[(causeId ?? 0) - 1]);
  const sentAt = causes[0]?.sentEventIndex ?? 0;
  const isOfSending = (one: TracedMessage | undefined): boolean =>
    one?.sentEventIndex === sentAt && !isCopy(one) && announcesDecision(one, contest.slot);
  const isSentBefore = (other: PhaseHistoryEntry): boolean => {
    if (other.kind === 'status') return sentAt <= other.event.eventIndex;
    // An announcement belongs to the column of its sender's own decision.
    return other.kind === 'decisions' && other.decisions.some((one) => one.eventIndex === sentAt);
  };
  const earlier = entries.slice(0, entries.indexOf(entry));
  if (!causes.every(isOfSending) || earlier.some(isSentBefore)) return [];
  return listMessagesSentAt(trace, sentAt).filter(isOfSending);
}

/**
 * Whether the deciding server's latest vote was for a different value. Without the decision's
 * column, that vote would be the last thing shown on the server's lane.
 */
function replacesOtherVote({ entries }: BallotContext, decision: DecisionEvent): boolean {
  const isEarlierVote = (response: AcceptorResponse): boolean =>
    response.acceptor === decision.server &&
    response.eventIndex < decision.eventIndex &&
    isVote(response);
  const latest = entries
    .filter((entry) => entry.kind === 'phase')
    .findLast(({ responses }) => responses.some(isEarlierVote));
  return latest !== undefined && latest.phase.ballot.proposal?.value !== decision.value;
}

/**
 * Keeps only the first box on each server's lane. If a server learned the value in another way, the
 * announcement that it missed does not need to be shown.
 */
const keepFirstOnEachLane = (marks: readonly ColumnMark[]): ColumnMark[] =>
  marks.filter((mark) => marks.find(({ lane }) => lane === mark.lane) === mark);

/**
 * Returns the box that shows that a server learned the decision, either from a message or by
 * counting the votes itself.
 */
function getLearnedMark(context: BallotContext, decision: DecisionEvent): ColumnMark {
  const { server: lane, value, causeId, eventIndex: step } = decision;
  const mark: ColumnMark = { lane, kind: 'learned', label: getDecidedLabel(context, value) };
  const cause = context.trace.messages[(causeId ?? 0) - 1];
  const wasTold = cause !== undefined && announcesDecision(cause, context.contest.slot);
  if (!wasTold)
    return { ...mark, own: { name: `${formatAddress(lane)} ${context.terms.decided}`, step } };
  return {
    ...mark,
    message: getColumnMessage(context, cause),
    request: getJourney(cause, context),
  };
}

/**
 * Returns the box for a decision message that is in flight, was dropped, or arrives in a later
 * column. Returns null if the receiver has crashed, because its lane already shows why it hears
 * nothing.
 */
function getUndeliveredMark(
  context: BallotContext,
  announcement: TracedMessage,
): ColumnMark | null {
  const lane = announcement.to;
  const hasToldLater = context.entries.some(
    (entry) =>
      entry.kind === 'decisions' &&
      entry.decisions.some(({ causeId }) => causeId === announcement.id),
  );
  if (hasToldLater) return { ...LATE_MARK, lane };
  const fate = getMessageFateAt(announcement, context.eventIndex);
  const isDown = context.snapshot.world.nodes[lane - 1]?.status === 'crashed';
  if (isDown || fate === 'received' || fate === 'crashed') return null;
  return {
    lane,
    ...(fate === 'underWay' ? { kind: 'pending' } : getLostMark(announcement)),
    message: getColumnMessage(context, announcement),
    request: getJourney(announcement, context),
  };
}
