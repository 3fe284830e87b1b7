import { greatest, groups } from 'd3-array';
import { getFirstChosenSlot } from '../../../../check/recordFacts';
import { getMessageCategory } from '../../../../cluster/messages';
import { isLeading, isProposingInSlot } from '../../../../cluster/serverQueries';
import { findLagOf } from '../../../../narration/facts/catchUps';
import { findContest, findReply } from '../../../../narration/facts/contest';
import { getRequestedAt } from '../../../../narration/facts/openRound';
import {
  type AcceptorResponse,
  findDecidingVote,
  listPhases,
} from '../../../../narration/facts/phases';
import {
  type CatchUpEntry,
  type DecidedEntry,
  getSlotHistory,
  type HistoryEntry,
  type HistoryOptions,
  type RefusedEntry,
  type SlotHistory,
  type UnfinishedEntry,
} from '../../../../narration/facts/slotHistory';
import { formatValueLabel } from '../../../../narration/facts/valueBadges';
import { formatBallot } from '../../../../paxos/ballot';
import { decodeOperation, type KvOperation } from '../../../../paxos/kv';
import { formatList, formatServers } from '../../../../paxos/ruleText';
import { NO_OP } from '../../../../paxos/value';
import { getProtocol } from '../../../../protocols/registry';
import { createAppendOnlyIndex, getItemsAt } from '../../../../run/history/appendOnlyIndex';
import { getMessageFateAt, type TracedMessage } from '../../../../run/history/runTrace';
import type {
  ClusterStanding,
  DecisionEvent,
  ProposalEvent,
  ServerStanding,
  SlotEvent,
} from '../../../../run/history/slotTrace';
import { listBetween } from '../../../../run/history/traceQueries';
import { isCrashed } from '../../../../run/history/visibleChanges';
import { findLostSlot } from '../../../../run/snapshot/missingSlots';
import { type Address, formatAddress } from '../../../../sim/address';
import {
  type Column,
  type ColumnMark,
  type ColumnsModel,
  LOST_MARK,
  type ValueRow,
} from '../../types/columns';
import type { Label, LabelPart } from '../../types/marks';
import { getJourney } from '../arrows/timelineArrows';
import { getImportance } from './columnImportance';
import {
  type ColumnSource,
  getChip,
  getColumnMessage,
  getDecidedLabel,
  getPeriods,
  getSlotName,
  getStatusColumn,
  getStatusStretches,
  getStretches,
  goBackTo,
  listAnnouncements,
} from './columnParts';
import { wasIgnored } from './rejections';

export interface InstanceOptions extends HistoryOptions {
  readonly pannedBy?: number | undefined;
  /** By default Min has a row once it has moved, or keeps several slots. */
  readonly showsMin?: boolean;
  /** A slide that asks what a server will propose must not give the answer away. */
  readonly hidesOwnValues?: boolean;
  /** No arrows are drawn, so a round's messages travel along its column. */
  readonly showsMessages?: boolean;
  /** Footers say which decision has to wait for a hole, and which no-op ends the wait. */
  readonly explainsWaiting?: boolean;
  /** The newest column stays as wide as a running proposal, so that old columns do not come back with each decision. */
  readonly isBusy?: boolean | undefined;
}

/** With their unfinished proposals and catch-ups, so many instances fill a wide window. */
const CROWDED_ENTRIES = 20;
/** A longer catch-up is shown by its first and last slots. */
const MAX_SQUARES = 6;
/** A Min that has never moved is worth a row only once it keeps so many slots. */
const MIN_SLOTS_HELD = 3;

/** In em. The marks and the footer of a running proposal fit in this. */
const RUNNING_WIDTH = 6.2;

const indexReplies = createAppendOnlyIndex(({ message, to }: TracedMessage) =>
  message.kind === 'reply' ? `${to} ${message.id}` : null,
);

/** A column for each instance of the run, for each catch-up, and for each fault. */
export function buildInstanceColumns(source: ColumnSource, options: InstanceOptions): ColumnsModel {
  const { terms } = source;
  const history = getHistoryInReach(source, options);
  const { entries, start, changes } = history;
  const adoptions = listAdoptions(source, entries);
  const storyStart = entries.findIndex((entry) => getImportance(entry, entries) !== undefined);
  const columns = entries.map((entry, index): Column => {
    const isAdopted = adoptions.some((pair) => pair.includes(entry));
    const column = getColumn(
      source,
      entry,
      isAdopted ? { ...options, explainsWaiting: false } : options,
    );
    if (!isAdopted) {
      const importance = getImportance(entry, entries);
      const isBeforeStory = index < storyStart && !column.footer && !options.isBusy;
      return { ...column, importance, ...(isBeforeStory && { isRoutine: true }) };
    }
    // Once Keep sending has moved on, an adoption must not fold away the faults and elections after it.
    const isPast =
      options.isBusy && column.firstStep < getRequestedAt(source.trace, source.eventIndex);
    const footer = column.footer ?? [{ text: 'adopted' }];
    return { ...column, footer, importance: isPast ? 'kept' : 'cited' };
  });
  const newest = columns.at(-1);
  if (options.isBusy && newest) columns.splice(-1, 1, { ...newest, minWidth: RUNNING_WIDTH });
  const stretches = [
    ...getStatusStretches(start, changes),
    ...getStretches('hole', describeHoles, start, changes),
  ];
  const hasLeader = stretches.some(({ kind }) => kind === 'leading');
  const key = [
    ...(columns.some(({ proposer }) => proposer !== undefined) ? ['▸ proposer'] : []),
    ...(hasLeader ? ['thick lane: leader'] : []),
  ];
  return {
    columns,
    stretches,
    row: getMinRow(source, history, options),
    headingRows: 2,
    unit: terms.position,
    earlierCount: start.decidedCount,
    pannedBy: options.pannedBy,
    key,
  };
}

/** Building an unfinished column replays events. Where such columns abound, a fault is all that is worth looking far back for. */
function getHistoryInReach(source: ColumnSource, options: InstanceOptions): SlotHistory {
  const whole = getSlotHistory(source, options);
  const { entries } = whole;
  const isCrowded =
    entries.length > options.minEntries && entries.some(({ kind }) => kind === 'unfinished');
  if (!isCrowded || options.pannedBy || entries.some(({ kind }) => kind === 'status')) return whole;
  return getSlotHistory(source, { ...options, minEntries: CROWDED_ENTRIES });
}

/** A server that is down waits for nothing, so its holes are drawn only while it runs. */
export function describeHoles({ holes, status }: ServerStanding): string | null {
  if (!holes || status === 'crashed') return null;
  const [first, last] = holes;
  return first === last ? `hole in ${first}` : `holes in ${first}–${last}`;
}

/** Each unfinished proposal whose vote another server had to adopt, with the decision that came of it. */
function listAdoptions(
  source: ColumnSource,
  entries: readonly HistoryEntry[],
): readonly (readonly HistoryEntry[])[] {
  return entries.flatMap((entry) => {
    if (entry.kind !== 'unfinished') return [];
    const { slot, value } = entry.proposal;
    const decided = entries.find((one) => one.kind === 'decided' && one.slot === slot);
    const isSameValue = decided?.kind === 'decided' && decided.value === value && value !== NO_OP;
    const isTakenOver = isSameValue && decided.proposer !== entry.proposal.server;
    return isTakenOver && wasAdopted(source, decided) ? [[entry, decided]] : [];
  });
}

/** Looking back at an old decision replays events, so that is done once. */
const ADOPTED = new WeakMap<DecisionEvent, boolean>();

/** Whether the proposer had to propose the value. Its client may also have sent it again. */
function wasAdopted(source: ColumnSource, { slot, proposer, decisions }: DecidedEntry): boolean {
  const decision = decisions[0] as DecisionEvent;
  if (!ADOPTED.has(decision)) {
    const ballots = findContest(goBackTo(source, decision.eventIndex), slot, 1)?.ballots;
    const own = ballots?.findLast((one) => one.proposer === proposer && one.proposal);
    ADOPTED.set(decision, own?.proposal?.basis === 'forced');
  }
  return ADOPTED.get(decision) === true;
}

export function getColumn(
  source: ColumnSource,
  entry: HistoryEntry,
  options: InstanceOptions,
): Column {
  switch (entry.kind) {
    case 'decided':
      return getDecidedColumn(source, entry, options);
    case 'unfinished':
      return getUnfinishedColumn(source, entry, options);
    case 'refused':
      return getRefusedColumn(source, entry);
    case 'catchUp':
      return getCatchUpColumn(source, entry);
    case 'status':
      return withElection(source, getStatusColumn(source, entry.event), entry.event);
  }
}

/** A leader runs phase 1 once for all slots, so its ballot heads the column in which it takes over. */
function withElection({ trace }: ColumnSource, column: Column, event: SlotEvent): Column {
  if (event.kind !== 'lead') return column;
  const { notables } = trace;
  const ballot = listBetween(notables, event.eventIndex, event.eventIndex).find(
    ({ kind }) => kind === 'lead',
  )?.ballot;
  if (!ballot) return column;
  const text = formatBallot(ballot);
  return {
    ...column,
    name: `${column.name} in ballot ${text}`,
    heading: [[{ text: 'leader', tone: 'strong' }], [{ text }]],
    marks: [{ kind: 'leader', lane: event.server, label: [{ text: 'elected', narrowText: '✓' }] }],
    footer: [{ text: 'phase 1', tone: 'phase-1' }],
    line: { kind: 'dashed', tone: 'phase-1' },
  };
}

const getSquare = (source: ColumnSource, { slot, value }: DecisionEvent): LabelPart => ({
  ...getChip(source, value),
  text: String(slot),
});

const getRoundKey = (slot: number, proposer: Address): string => `round ${slot} ${proposer}`;

const formatSorted = (servers: readonly Address[]): string =>
  formatServers(servers.toSorted((a, b) => a - b));

/** A retry that is answered from the cache takes no slot, so nothing else would be left of it. */
function wasRetriedForLostReply(
  { trace, snapshot, eventIndex }: ColumnSource,
  { clerk, id }: KvOperation,
): boolean {
  const [reply] = getItemsAt(trace.messages, indexReplies(trace.messages).get(`${clerk} ${id}`));
  if (!reply || getMessageFateAt(reply, eventIndex) !== 'dropped') return false;
  const call = snapshot.facts.calls.findLast((one) => one.clerk === clerk && one.id === id);
  return call?.tries.some(({ at }) => at > reply.sentAt) ?? false;
}

function getDecidedColumn(
  source: ColumnSource,
  entry: DecidedEntry,
  options: InstanceOptions,
): Column {
  const { slot, value, proposer, decisions } = entry;
  const { terms, snapshot } = source;
  const chip = getChip(source, value);
  const operation = decodeOperation(value);
  const firstSlot = operation ? getFirstChosenSlot(snapshot.facts, operation) : slot;
  const isDuplicate = firstSlot >= 0 && firstSlot < slot;
  const { eventIndex: firstStep, isConflict } = decisions[0] as DecisionEvent;
  const deciders = formatSorted(decisions.map(({ server }) => server));
  const remark: LabelPart | undefined = isConflict
    ? { text: 'conflict', tone: 'fault' }
    : isDuplicate
      ? { text: 'duplicate' }
      : undefined;
  const retry =
    operation && wasRetriedForLostReply(source, operation)
      ? [{ text: 'reply lost, retried' }]
      : undefined;
  const waiting = options.explainsWaiting ? describeWaiting(source, entry) : undefined;
  const what = `${formatValueLabel(value)}${remark ? `, a ${remark.text}` : ''}`;
  const squares = decisions.map(
    (one): ColumnMark => ({
      lane: one.server,
      kind: 'decided',
      fullLabel: [getDecidedLabel(source, one.value)],
      label: [getSquare(source, one)],
    }),
  );
  return {
    key: isConflict ? `decided ${slot} ${firstStep}` : `decided ${slot}`,
    roundKey: isConflict ? undefined : getRoundKey(slot, proposer),
    name: `${terms.Position} ${slot}: ${what}, proposed by ${formatAddress(proposer)}, ${terms.decided} at ${deciders}`,
    firstStep,
    lastStep: decisions.at(-1)?.eventIndex ?? 0,
    heading: [[chip]],
    fullHeading: [getSlotName(source, slot), [chip]],
    marks: options.showsMessages ? addAnnouncements(source, entry, squares) : squares,
    footer: remark ? [remark] : (retry ?? waiting),
    remark: describeAbsence(entry),
    decidedValue: value,
    line: { kind: 'solid', styleIndex: chip.styleIndex ?? null },
    proposer,
    slot,
    group: String(slot),
  };
}

/** Names the servers that a fault has kept from a decision. */
function describeAbsence({ decisions }: DecidedEntry): Label | undefined {
  const { after } = decisions[0] as DecisionEvent;
  const absent = after.servers
    .flatMap(({ status, isCutOff }, index) => (status === 'crashed' || isCutOff ? index + 1 : []))
    .filter((address) => decisions.every(({ server }) => server !== address));
  if (absent.length === 0) return undefined;
  const names = absent.map(formatAddress).join(' ');
  const areDown = absent.every((address) => after.servers[address - 1]?.status === 'crashed');
  return [{ text: areDown ? `${names} down` : `without ${names}` }];
}

/** Goes by the log of the server that decided first. A cluster without clients has no store to wait. */
function describeWaiting(
  { snapshot, terms }: ColumnSource,
  { slot, value, decisions }: DecidedEntry,
): Label | undefined {
  if (snapshot.world.clerks.length === 0) return undefined;
  const { server, after } = decisions[0] as DecisionEvent;
  const { holes, lastDecided } = after.servers[server - 1] as ServerStanding;
  const isBehindHole = holes !== null && holes[0] < slot;
  if (isBehindHole) return [{ text: 'waits' }];
  const fillsLastHole = value === NO_OP && holes === null && lastDecided > slot;
  return fillsLastHole ? [{ text: `now ${lastDecided} can be ${terms.applied}` }] : undefined;
}

/** The messages with which the proposer tells the decision travel to their squares, or to where those will be. */
function addAnnouncements(
  source: ColumnSource,
  { decisions, proposer }: DecidedEntry,
  squares: readonly ColumnMark[],
): readonly ColumnMark[] {
  const marks = new Map(squares.map((mark) => [mark.lane, mark]));
  const sent = listAnnouncements(source, decisions[0] as DecisionEvent);
  for (const one of sent.filter(({ from }) => from === proposer)) {
    const lane = one.to;
    const request = getJourney(one, source);
    const square = marks.get(lane);
    const isCause = decisions.some(({ causeId }) => causeId === one.id);
    const isAwaited =
      !square && request.status === 'pending' && !isCrashed(source.snapshot.world, lane);
    if (square && isCause) marks.set(lane, { ...square, request });
    if (isAwaited)
      marks.set(lane, { lane, kind: 'pending', message: getColumnMessage(source, one), request });
  }
  return [...marks.values()];
}

function getCatchUpColumn(
  source: ColumnSource,
  { server, decisions, lostValue }: CatchUpEntry,
): Column {
  const { trace, terms } = source;
  const name = formatAddress(server);
  const lags = decisions.map((one) => findLagOf(trace, one));
  const senders = decisions.map(({ slot, causeId }, index) => {
    const learned = lags[index]?.learned.findLast((one) => one.slot === slot);
    return (learned ? learned.report?.from : trace.messages[(causeId ?? 0) - 1]?.from) ?? server;
  });
  const others = [...new Set(senders)].filter((one) => one !== server);
  const origin = others.length > 2 ? `${others.length} servers` : formatSorted(others);
  const inOrder = decisions.toSorted((a, b) => a.slot - b.slot);
  const squares = inOrder.map((one) => getSquare(source, one));
  const label: Label =
    squares.length > MAX_SQUARES
      ? [...squares.slice(0, 2), { text: '…' }, ...squares.slice(-2)]
      : squares;
  const first = decisions[0] as DecisionEvent;
  const last = decisions.at(-1) as DecisionEvent;
  const slots =
    inOrder.length > MAX_SQUARES
      ? `${inOrder.length} ${terms.position}s`
      : `${terms.position}${inOrder.length > 1 ? 's' : ''} ${formatList(inOrder.map(({ slot }) => String(slot)))}`;
  const from = others.length > 0 ? [`from ${origin}`] : [];
  const wasBehind = lags.some((lag) => lag !== null);
  const isCatchUp = wasBehind && findLostSlot(source.snapshot, server) === null;
  const isSingle = decisions.length === 1;
  const verb = isCatchUp ? 'catches up' : 'learns';
  const column: Column = {
    key: `catch-up ${server} ${first.eventIndex}`,
    name: [`${name} ${isCatchUp ? 'catches up on' : verb} ${slots}`, ...from].join(' '),
    firstStep: first.eventIndex,
    lastStep: last.eventIndex,
    heading: [[{ text: verb, narrowText: 'learns' }], ...from.map((text) => [{ text }])],
    marks: [
      {
        lane: server,
        kind: 'decided',
        label,
        fullLabel: isSingle ? [getDecidedLabel(source, first.value)] : undefined,
      },
    ],
    line: {
      kind: 'dashed',
      tone: 'plain',
      ...(isSingle && { styleIndex: squares[0]?.styleIndex ?? null }),
    },
    remark: isSingle ? [{ text: slots }] : undefined,
    isRoutine: true,
    slot: last.slot,
  };
  if (decisions.every((one) => isProposedAgain(source, one)))
    return {
      ...column,
      name: `${name} runs phase 2 again on ${slots}`,
      heading: [[{ text: 'proposed again' }], [{ text: `by ${name}` }]],
      proposer: server,
    };
  if (lostValue === undefined) return column;
  // Naming the sender would suggest that the server has copied its log.
  const heading = [[getChip(source, lostValue), { text: 'loses' }], [{ text: verb }]];
  return { ...column, heading, proposer: server };
}

/** Whether a new leader has learned an old decision from the votes for its own proposal. */
function isProposedAgain({ trace, snapshot }: ColumnSource, { causeId }: DecisionEvent): boolean {
  const cause = trace.messages[(causeId ?? 0) - 1];
  const isVote = cause !== undefined && getMessageCategory(cause.message) === 'accepted';
  return isVote && getProtocol(snapshot.protocol).hasLeader;
}

function getRefusedColumn(source: ColumnSource, entry: RefusedEntry): Column {
  const { reason, server, slot, value, eventIndex } = entry;
  const chip = getChip(source, value);
  // This stands on the proposer's lane, since a footer would be read as a label on the last one.
  const state = `${reason === 'ignored' ? 'ignored in' : `lost ${source.terms.position}`} ${slot}`;
  return {
    key: `${reason} ${slot} ${eventIndex}`,
    name: `${source.terms.Position} ${slot}, ${reason}: ${formatValueLabel(value)}, proposed by ${formatAddress(server)}`,
    firstStep: eventIndex,
    lastStep: eventIndex,
    heading: [[chip]],
    fullHeading: [getSlotName(source, slot), [chip]],
    marks: [
      {
        lane: server,
        kind: 'proposed',
        label: [{ text: state }],
        isEmphasized: reason === 'ignored',
      },
    ],
    line: { kind: 'dashed', styleIndex: chip.styleIndex ?? null },
    proposer: server,
  };
}

/** How far a proposal had come. */
interface Progress {
  readonly value: ProposalEvent['value'];
  readonly responses: readonly AcceptorResponse[];
  readonly isChosen: boolean;
  readonly isInPhase1: boolean;
}

/** Looking back at an old proposal replays events, so that is done once. */
const PROGRESS = new WeakMap<ProposalEvent, Progress & { readonly seenIn: object | undefined }>();

function findProgress(source: ColumnSource, { proposal, lastEvent }: UnfinishedEntry): Progress {
  // An event belongs to one branch, so it tells whether the run up to there is still the same.
  const seenIn = source.records.eventAt(lastEvent);
  const known = PROGRESS.get(proposal);
  if (known && known.seenIn === seenIn) return known;
  const then = goBackTo(source, lastEvent);
  const contest = findContest(then, proposal.slot, 1);
  const own = (contest ? listPhases(then, contest) : []).filter(
    ({ ballot, startedAt }) =>
      ballot.proposer === proposal.server && startedAt >= proposal.eventIndex,
  );
  const phase = own.findLast(({ kind }) => kind === 'accept') ?? own.at(-1);
  const progress = {
    value: phase?.ballot.proposal?.value ?? proposal.value,
    responses: phase?.responses.filter(({ keptValue }) => keptValue === undefined) ?? [],
    isChosen: phase !== undefined && findDecidingVote(phase) !== undefined,
    isInPhase1: phase?.kind === 'prepare',
    seenIn,
  };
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

function getUnfinishedColumn(
  source: ColumnSource,
  entry: UnfinishedEntry,
  options: InstanceOptions,
): Column {
  const { proposal, overtakenAt } = entry;
  const { slot, server, eventIndex } = proposal;
  const isRunning = !Number.isFinite(overtakenAt) && isStillProposing(source, proposal);
  const { terms } = source;
  const { value, responses, isChosen, isInPhase1 } = findProgress(source, entry);
  const hidesValue = options.hidesOwnValues === true && isRunning && isInPhase1;
  const chip: LabelPart = hidesValue
    ? { text: 'prepare', tone: 'phase-1' }
    : getChip(source, value);
  const hasVoted = responses.some(
    ({ acceptor, result }) => acceptor === server && result === 'accepted',
  );
  const own: ColumnMark = {
    lane: server,
    kind: hasVoted ? 'accepted' : 'proposed',
    fullLabel: [[{ text: hasVoted ? terms.accepted : 'proposes' }]],
    label: [{ text: String(slot) }],
  };
  const others = responses.flatMap((one): ColumnMark | [] => {
    const hasEndedSince =
      one.result === 'inFlight' && options.showsMessages && hasEnded(source, one);
    if (hasEndedSince && one.acceptor !== server) return getLateMark(source, one) ?? [];
    const mark = one.acceptor === server ? null : getResponseMark(source, one);
    if (!mark || !one.request || !options.showsMessages) return mark ?? [];
    const answer = one.reply ? getJourney(refresh(source, one.reply), source) : undefined;
    return { ...mark, request: getJourney(one.request, source), answer };
  });
  const wasRejected = responses.some(({ result }) => result === 'rejected');
  const ending = wasRejected ? 'preempted' : 'unfinished';
  const state = isChosen ? terms.chosen : isRunning ? 'in progress' : ending;
  const results = groups(responses, ({ result }) => result).flatMap(([result, alike]) => {
    const isTold = result === 'promised' || result === 'accepted';
    return isTold
      ? `${terms[result]} by ${formatSorted(alike.map(({ acceptor }) => acceptor))}`
      : [];
  });
  const about = `${terms.Position} ${slot}, ${state}: ${hidesValue ? 'phase 1' : formatValueLabel(value)}, proposed by ${formatAddress(server)}`;
  const lastResponse = greatest(responses, (one) => one.eventIndex)?.eventIndex ?? eventIndex;
  return {
    key: `unfinished ${slot} ${eventIndex}`,
    roundKey: Number.isFinite(overtakenAt) ? undefined : getRoundKey(slot, server),
    name: [about, ...results].join(', '),
    firstStep: eventIndex,
    lastStep: Math.min(lastResponse, overtakenAt - 1),
    heading: [[chip]],
    fullHeading: [getSlotName(source, slot), [chip]],
    isChoice: isChosen,
    hasFailed: !isChosen && !isRunning,
    marks: [own, ...others],
    footer: isChosen ? [{ text: `★ ${state}`, tone: 'chosen' }] : [{ text: state }],
    line: { kind: 'dashed', styleIndex: chip.styleIndex ?? null },
    proposer: server,
    slot,
  };
}

/** A proposal's progress is cached, together with its messages as they were then. */
const refresh = ({ trace }: ColumnSource, { id }: TracedMessage): TracedMessage =>
  trace.messages[id - 1] as TracedMessage;

const hasEnded = (source: ColumnSource, { request }: AcceptorResponse): boolean =>
  request !== null && getMessageFateAt(refresh(source, request), source.eventIndex) !== 'underWay';

/** What has become of a message that was still in flight when the run left its column behind. */
function getLateMark(source: ColumnSource, response: AcceptorResponse): ColumnMark | null {
  const request = refresh(source, response.request as TracedMessage);
  if (request.fate === 'crashed') return null;
  const mark = { lane: request.to, message: getColumnMessage(source, request) };
  if (request.fate !== 'received') return { ...mark, ...LOST_MARK };
  const reply = findReply(source, request);
  const isRejected = reply !== undefined && getMessageCategory(reply.message) === 'reject';
  return isRejected
    ? { ...mark, kind: 'rejected', label: [{ text: 'late: rejected' }] }
    : { ...mark, kind: 'ignored', label: [{ text: 'arrived late' }] };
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
      const message = request ? getColumnMessage(source, request) : undefined;
      return result === 'lost'
        ? { ...LOST_MARK, lane, message }
        : { kind: 'pending', lane, message };
    }
    case 'ignored':
    case 'unreachable':
      return null;
  }
}

function getMinRow(
  { terms, snapshot }: ColumnSource,
  { start, changes }: SlotHistory,
  { showsMin }: InstanceOptions,
): ValueRow | undefined {
  const { min, minHeldBy, decidedCount } = changes.at(-1)?.after ?? start;
  const keepsSeveral = minHeldBy.length > 0 && decidedCount >= MIN_SLOTS_HELD;
  if (!(showsMin ?? (min > terms.first || keepsSeveral))) return undefined;
  const values = getPeriods((standing) => String(standing.min), start, changes).map(
    ({ from, label = '' }) => ({ position: from, text: label }),
  );
  const describeHolders = (standing: ClusterStanding): string | null =>
    standing.minHeldBy.length > 0 ? `held by ${formatSorted(standing.minHeldBy)}` : null;
  return {
    name: getProtocol(snapshot.protocol).hasLeader ? 'First kept' : 'Min',
    values,
    holds: getPeriods(describeHolders, start, changes),
  };
}
