/* The columns of *Instances* for proposals that have led to no decision, or not yet. */

import { groups } from 'd3-array';
import { getMessageFateAt, type TracedMessage } from '#engine/history/runTrace';
import type { ProposalEvent } from '#engine/history/slotTrace';
import { findContest, findReply } from '#engine/narration/facts/ballots/contest';
import {
  type AcceptorResponse,
  type BallotPhase,
  findDecidingVote,
  listPhases,
} from '#engine/narration/facts/ballots/phases';
import { listChoices } from '#engine/narration/facts/bands/bandResult';
import { findSlotDecision } from '#engine/narration/facts/slots/firstDecisions';
import type { RefusedEntry, UnfinishedEntry } from '#engine/narration/facts/slots/slotHistory';
import { formatValueLabel } from '#engine/narration/facts/valueBadges';
import { getSlotFacts } from '#protocols/api/historyVariables';
import { getMessageCategory } from '#protocols/registry/messages';
import { getProtocol } from '#protocols/registry/protocols';
import { isLeading, isProposingInSlot } from '#protocols/registry/serverQueries';
import { isSameBallot } from '#protocols/shared/ballot';
import { type Address, formatAddress } from '#simulator/address';
import { type Column, type ColumnMark, LATE_MARK } from '../../types/columns.ts';
import type { Label, LabelPart } from '../../types/marks.ts';
import { getJourney } from '../arrows/timelineArrows.ts';
import {
  type ColumnSource,
  formatSorted,
  getChip,
  getColumnMessage,
  getLostMark,
  getRoundKey,
  getSlotName,
  goBackTo,
} from './columnParts.ts';
import { wasIgnored } from './rejections.ts';

import {
  type ColumnPiece,
  cutAtTurningPoints,
  hasTurningPoint,
  type TimedMark,
} from './turningPoints.ts';

export interface UnfinishedOptions {
  /** A slide that asks what a server will propose must not give the answer away. */
  readonly hidesOwnValues?: boolean;
  /** No arrows are drawn, so a round's messages travel along its column. */
  readonly showsMessages?: boolean;
}

export function getRefusedColumn(source: ColumnSource, entry: RefusedEntry): Column {
  const { server, slot, value, eventIndex, refusedAt } = entry;
  const { terms } = source;
  const chip = getChip(source, value);
  const column: Column = {
    key: `lost ${slot} ${eventIndex}`,
    name: `${terms.Position} ${slot}, lost: ${formatValueLabel(value)}, proposed by ${formatAddress(server)}`,
    firstStep: eventIndex,
    lastStep: eventIndex,
    heading: [[chip]],
    fullHeading: [getSlotName(source, slot), [chip]],
    marks: [getProposerMark(server, slot)],
    line: { kind: 'dashed', styleIndex: chip.styleIndex ?? null },
    proposer: server,
  };
  // The column stands before the turning point, when the slot was not yet lost.
  if (hasTurningPoint(source, eventIndex, refusedAt))
    return { ...column, footer: [{ text: 'unfinished' }] };
  // This stands on the proposer's lane, since a footer would be read as a label on the last one.
  const label = [{ text: `lost ${terms.position} ${slot}` }];
  return { ...column, marks: [{ lane: server, kind: 'proposed', label }] };
}

const getProposerMark = (lane: Address, slot: number): ColumnMark => ({
  lane,
  kind: 'proposed',
  fullLabel: [[{ text: 'proposes' }]],
  label: [{ text: String(slot) }],
});

/** The furthest phase of a proposal when it was interrupted, and at the end. Undefined if it had sent nothing. */
interface Progress {
  readonly interrupted: BallotPhase | undefined;
  readonly latest: BallotPhase | undefined;
}

/** Looking back at an old proposal replays events, so that is done once. */
const PROGRESS = new WeakMap<ProposalEvent, Progress & { readonly seenIn: object | undefined }>();

const findFurthest = (phases: readonly BallotPhase[]): BallotPhase | undefined =>
  phases.findLast(({ kind }) => kind === 'accept') ?? phases.at(-1);

function findProgress(source: ColumnSource, entry: UnfinishedEntry): Progress {
  const { proposal, lastEvent, overtakenAt } = entry;
  // An event belongs to one branch, so it tells whether the run up to there is still the same.
  const seenIn = source.records.eventAt(lastEvent);
  const known = PROGRESS.get(proposal);
  if (known && known.seenIn === seenIn) return known;
  const then = goBackTo(source, lastEvent);
  const contest = findContest(then, proposal.slot, 1);
  const ballots = contest?.ballots.filter(({ proposer }) => proposer === proposal.server) ?? [];
  const own = (contest ? listPhases(then, { ...contest, ballots }) : []).filter(
    ({ startedAt }) => startedAt >= proposal.eventIndex,
  );
  const interrupted = findFurthest(own.filter(({ startedAt }) => startedAt < overtakenAt));
  const progress = { interrupted, latest: findFurthest(own), seenIn };
  PROGRESS.set(proposal, progress);
  return progress;
}

/** What ends a proposal need not have a column: a leader steps down, or a decision is among a round's arrows. */
function isStillProposing({ snapshot }: ColumnSource, { server, slot }: ProposalEvent): boolean {
  const node = snapshot.world.nodes[server - 1];
  if (node?.status !== 'up' || node.state === null) return false;
  const mayPropose = !getProtocol(snapshot.protocol).hasLeader || isLeading(node.state);
  return mayPropose && isProposingInSlot(node.state, slot);
}

/** The part of a phase that lies between two turning points. */
interface PhasePiece extends ColumnPiece {
  readonly phase: BallotPhase | undefined;
  /** It has only the arrivals of requests that an earlier piece has sent. */
  readonly isLate: boolean;
}

/**
 * Usually one column. A proposal that goes on after a fault or an election has one for how far it
 * had come by then, and further ones for what happened afterwards.
 */
export function listUnfinishedColumns(
  source: ColumnSource,
  entry: UnfinishedEntry,
  options: UnfinishedOptions,
): readonly Column[] {
  const { interrupted, latest } = findProgress(source, entry);
  const cut = (phase: BallotPhase | undefined): readonly PhasePiece[] =>
    cutPhase(source, entry.proposal, phase, options);
  if (entry.chosenAt !== undefined) {
    const piece = { ...(cut(latest).at(-1) as PhasePiece), firstStep: entry.chosenAt };
    return [getPieceColumn(source, entry, piece, [piece], options)];
  }
  const hasMovedOn = interrupted !== undefined && interrupted !== latest;
  const all = hasMovedOn ? [...cut(interrupted).slice(0, 1), ...cut(latest)] : cut(latest);
  const pieces = all.filter(
    ({ firstStep }, index) => index === 0 || !entry.hasSucceeded || firstStep < entry.overtakenAt,
  );
  return pieces.map((piece) => getPieceColumn(source, entry, piece, pieces, options));
}

function cutPhase(
  source: ColumnSource,
  { server, slot, eventIndex }: ProposalEvent,
  phase: BallotPhase | undefined,
  options: UnfinishedOptions,
): readonly PhasePiece[] {
  const sentAt = phase?.startedAt ?? eventIndex;
  const responses = listResponses(phase);
  const proposing = getProposerMark(server, slot);
  const vote = responses.find(
    ({ acceptor, result }) => acceptor === server && result === 'accepted',
  );
  const own: TimedMark = {
    mark: vote
      ? { ...proposing, kind: 'accepted', fullLabel: [[{ text: source.terms.accepted }]] }
      : proposing,
    step: vote?.eventIndex ?? sentAt,
    standIn: proposing,
  };
  const others = responses
    .filter(({ acceptor }) => acceptor !== server)
    .flatMap((one) => getTimedMark(source, one, options) ?? []);
  const [first, ...later] = cutAtTurningPoints(source, server, sentAt, [own, ...others]);
  // The column stands for the proposal's earlier phases too, unless they lie before a turning point.
  const firstStep = hasTurningPoint(source, eventIndex, sentAt) ? sentAt : eventIndex;
  return [
    { ...first, firstStep, phase, isLate: false },
    ...later.map((piece) => ({ ...piece, phase, isLate: true })),
  ];
}

/** An acceptor that a bug lets keep another value has not voted for this one. */
const listResponses = (phase: BallotPhase | undefined): readonly AcceptorResponse[] =>
  phase?.responses.filter(({ keptValue }) => keptValue === undefined) ?? [];

/** Whether a round whose column ends at another server's decision went on to get its value chosen too. */
const outlivesDecision = (
  { trace, snapshot }: ColumnSource,
  { proposal: { slot }, overtakenAt }: UnfinishedEntry,
  { ballot }: BallotPhase,
): boolean =>
  findSlotDecision(trace, slot)?.eventIndex === overtakenAt &&
  getSlotFacts(snapshot.facts, slot).chosen.some((one) => isSameBallot(one.ballot, ballot.ballot));

function getPieceColumn(
  source: ColumnSource,
  entry: UnfinishedEntry,
  piece: PhasePiece,
  pieces: readonly PhasePiece[],
  options: UnfinishedOptions,
): Column {
  const { terms } = source;
  const { proposal, overtakenAt } = entry;
  const { slot, server } = proposal;
  const { phase, firstStep, lastStep, marks, isLate } = piece;
  const isLast = piece === pieces.at(-1);
  const isOvertaken = Number.isFinite(overtakenAt);
  const isRunning = !isOvertaken && isStillProposing(source, proposal);
  const value = phase?.ballot.proposal?.value ?? proposal.value;
  const hidesValue = options.hidesOwnValues === true && isRunning && phase?.kind === 'prepare';
  // A prepare carries no value, so none can be said to arrive with it.
  const isLatePrepare = isLate && phase?.kind === 'prepare';
  const chip: LabelPart =
    hidesValue || isLatePrepare ? { text: 'prepare', tone: 'phase-1' } : getChip(source, value);

  // A column says what was true when it ended, and nothing that a later piece brings about.
  const responses = listResponses(phase).filter(({ eventIndex }) => eventIndex <= lastStep);
  const decidingVote = phase && findDecidingVote(phase);
  const isChosen = decidingVote !== undefined && responses.includes(decidingVote);
  const wasRejected = responses.some(({ result }) => result === 'rejected');
  const wasChosen = listChoices(source.trace, slot).some(
    (choice) => choice.value === value && choice.eventIndex < firstStep,
  );
  const goesOn = isLast && phase !== undefined && outlivesDecision(source, entry, phase);
  const interruption = goesOn ? 'finished later' : 'unfinished';
  const cutShort = wasChosen ? `already ${terms.chosen}` : interruption;
  const ending = wasRejected ? 'preempted' : cutShort;
  const state = isChosen ? terms.chosen : isRunning ? 'in progress' : ending;
  const about = `${terms.Position} ${slot}, ${state}: ${hidesValue ? 'phase 1' : formatValueLabel(value)}, proposed by ${formatAddress(server)}`;
  // Unlike a late vote, a late promise leaves nothing that a later proposer could adopt.
  const isInVain = isLate && !isRunning && marks.every(({ kind }) => kind === 'promised');
  const detail: Label = isLate ? [{ text: 'late' }, chip] : [chip];
  return {
    key: `unfinished ${slot} ${proposal.eventIndex}${piece === pieces[0] && !entry.chosenAt ? '' : ` ${firstStep}`}`,
    roundKey: isLast && !isOvertaken ? getRoundKey(slot, server) : undefined,
    name: [about, ...describeAgreement(source, responses)].join(', '),
    firstStep,
    lastStep: Math.max(firstStep, Math.min(lastStep, overtakenAt - 1)),
    heading: [detail],
    fullHeading: [getSlotName(source, slot), detail],
    isChoice: isChosen,
    hasFailed: !isChosen && !isRunning,
    marks,
    footer: isChosen ? [{ text: `★ ${state}`, tone: 'chosen' }] : [{ text: state }],
    line: { kind: 'dashed', styleIndex: chip.styleIndex ?? null },
    proposer: isLate ? undefined : server,
    repliesTo: isLate ? server : undefined,
    isLate,
    slot,
    ...(isInVain && { importance: 'minor', noise: 'message', isRoutine: true }),
  };
}

/** For example, "accepted by S1 and S2". */
function describeAgreement(
  { terms }: ColumnSource,
  responses: readonly AcceptorResponse[],
): string[] {
  return groups(responses, ({ result }) => result).flatMap(([result, alike]) => {
    if (result !== 'promised' && result !== 'accepted') return [];
    return `${terms[result]} by ${formatSorted(alike.map(({ acceptor }) => acceptor))}`;
  });
}

function getTimedMark(
  source: ColumnSource,
  response: AcceptorResponse,
  { showsMessages }: UnfinishedOptions,
): TimedMark | null {
  const { request, reply, result, eventIndex, lostRequest } = response;
  const hasEndedSince = result === 'inFlight' && showsMessages && hasEnded(source, response);
  if (hasEndedSince) return getLateMark(source, response);
  const mark = getResponseMark(source, response);
  if (!mark) return null;
  const standIn = lostRequest
    ? { ...getLostMark(lostRequest), message: getColumnMessage(source, lostRequest) }
    : LATE_MARK;
  if (!request || !showsMessages) return { mark, step: eventIndex, standIn };
  const answer = reply ? getJourney(refresh(source, reply), source) : undefined;
  const journeys = { request: getJourney(request, source), answer };
  return { mark: { ...mark, ...journeys }, step: eventIndex, standIn };
}

/** A proposal's progress is cached, together with its messages as they were then. */
const refresh = ({ trace }: ColumnSource, { id }: TracedMessage): TracedMessage =>
  trace.messages[id - 1] as TracedMessage;

const hasEnded = (source: ColumnSource, { request }: AcceptorResponse): boolean =>
  request !== null && getMessageFateAt(refresh(source, request), source.eventIndex) !== 'underWay';

/** What has become of a message that was still in flight when the run left its column behind. */
function getLateMark(source: ColumnSource, response: AcceptorResponse): TimedMark | null {
  const request = refresh(source, response.request as TracedMessage);
  if (request.fate === 'crashed') return null;
  const about = { lane: request.to, message: getColumnMessage(source, request) };
  const standIn = LATE_MARK;
  if (request.fate !== 'received')
    return { mark: { ...about, ...getLostMark(request) }, step: request.sentEventIndex, standIn };
  const reply = findReply(source, request);
  const isRejected = reply !== undefined && getMessageCategory(reply.message) === 'reject';
  const mark: ColumnMark = isRejected
    ? { ...about, kind: 'rejected', label: [{ text: 'late: rejected' }] }
    : { ...about, kind: 'ignored', label: [{ text: 'arrived late' }] };
  return { mark, step: request.endEventIndex as number, standIn };
}

/** A click on a cross or on a message in flight acts on that message. Any other mark opens the column's messages. */
function getResponseMark(source: ColumnSource, response: AcceptorResponse): ColumnMark | null {
  const { acceptor: lane, result, request, reply, replyFate } = response;
  switch (result) {
    case 'promised':
    case 'accepted': {
      const label = [{ text: source.terms[result] }];
      if (!reply || replyFate !== 'lost' || reply.fate === 'crashed')
        return { lane, kind: result, label };
      return { lane, kind: result, label, reply: 'lost', message: getColumnMessage(source, reply) };
    }
    case 'rejected':
      return {
        lane,
        kind: 'rejected',
        label: [{ text: 'rejected' }],
        reply: reply && wasIgnored(source, refresh(source, reply)) ? 'late' : undefined,
      };
    case 'inFlight':
    case 'lost': {
      if (!request) return null;
      const look = result === 'lost' ? getLostMark(request) : ({ kind: 'pending' } as const);
      return { ...look, lane, message: getColumnMessage(source, request) };
    }
    case 'ignored':
    case 'unreachable':
      return null;
  }
}
