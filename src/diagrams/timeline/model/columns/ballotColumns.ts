import { describeMessage } from '../../../../cluster/presenters';
import type { Contest, ContestBallot } from '../../../../narration/facts/contest';
import { wasDelayed } from '../../../../narration/facts/delayedMessages';
import type { AcceptorResponse, BallotPhase } from '../../../../narration/facts/phases';
import { formatValueLabel } from '../../../../narration/facts/valueBadges';
import { compareBallots, formatBallot } from '../../../../paxos/ballot';
import { NO_OP } from '../../../../paxos/value';
import { getProtocol } from '../../../../protocols/registry';
import { getMessageFateAt, type TracedMessage } from '../../../../run/history/runTrace';
import { isUnscripted } from '../../../../run/history/slides';
import type { DecisionEvent } from '../../../../run/history/slotTrace';
import { countSlotEvents } from '../../../../run/history/traceQueries';
import { formatAddress } from '../../../../sim/address';
import {
  type Column,
  type ColumnMark,
  type ColumnsModel,
  type Delay,
  LOST_MARK,
  type Stretch,
  shorten,
} from '../../types/columns';
import { getText, type Label, type LabelPart, type Tally, type Tone } from '../../types/marks';
import { countMissing, describeBriefShortfall, describeShortfall } from '../../types/tally';
import { getJourney } from '../arrows/timelineArrows';
import {
  announcesDecision,
  type ColumnSource,
  getChip,
  getColumnMessage,
  getDecidedLabel,
  getSlotName,
  getStatusColumn,
  getStatusStretches,
  listAnnouncements,
} from './columnParts';
import {
  type DecisionsEntry,
  getPhaseHistory,
  type PhaseEntry,
  type PhaseHistoryEntry,
} from './phaseHistory';
import {
  agrees,
  describeFailure,
  explainBallotName,
  findHigherBallot,
  getPhaseTally,
} from './phaseTally';
import { wasIgnored } from './rejections';

export interface BallotOptions {
  readonly pannedBy?: number | undefined;
  /** The slot is one of several, so a bar names it. */
  readonly namesSlot: boolean;
  /** A slide that asks whether a value is chosen must not give the answer away. */
  readonly hidesChosen?: boolean;
  /** Leaves out where each value comes from. */
  readonly hidesOrigins?: boolean;
  isHidden?(message: TracedMessage): boolean;
}

interface Context extends ColumnSource, BallotOptions {
  readonly contest: Contest;
  readonly entries: readonly PhaseHistoryEntry[];
  readonly phaseCount: number;
  readonly rejections: readonly AcceptorResponse[];
}

const TONES: Readonly<Record<BallotPhase['kind'], Tone>> = {
  prepare: 'phase-1',
  accept: 'phase-2',
};

/** A column for each phase of each ballot in one slot, for its decision, and for each fault. */
export function buildBallotColumns(
  source: ColumnSource,
  contest: Contest,
  options: BallotOptions,
): ColumnsModel {
  const { entries, start, changes } = getPhaseHistory(source, contest);
  const phases = entries.filter((entry) => entry.kind === 'phase');
  const rejections = phases.flatMap(({ responses }) =>
    responses.filter(({ result }) => result === 'rejected'),
  );
  const context = {
    ...source,
    ...options,
    contest,
    entries,
    phaseCount: phases.length,
    rejections,
  };
  const latestFault = entries.findLast(({ kind }) => kind === 'status');
  const all = entries.map((entry, position) => {
    if (entry.kind === 'status') {
      const full = getStatusColumn(source, entry.event);
      // The lanes show who is cut off, so a crowded picture need not list a partition's sides.
      const column: Column = { ...full, brief: { heading: full.heading.slice(0, 1) } };
      // The user's latest click stays in sight.
      return entry === latestFault ? { ...column, importance: 'kept' as const } : column;
    }
    return entry.kind === 'phase'
      ? getPhaseColumn(context, entry, position)
      : getDecisionColumn(context, entry);
  });
  const columns = all.filter((column) => column !== null);
  /** A slide may hide a whole column, which moves those after it. */
  const move = (position: number): number =>
    position - all.filter((column, at) => column === null && at <= position).length;
  const moved = changes.map((change) => ({ ...change, position: move(change.position) }));
  const delays = entries.flatMap((entry, position): Delay[] => {
    if (entry.kind !== 'phase' || entry.origin === null) return [];
    const [first] = entry.responses;
    const isDrawn = all[position] && all[entry.origin] && first && !first.lostRequest;
    const tone = TONES[entry.phase.kind];
    return isDrawn
      ? [{ lane: first.acceptor, from: move(entry.origin), to: move(position), tone }]
      : [];
  });
  const stretches = getStatusStretches(start, moved);
  const cutOffs = stretches.filter(({ kind }) => kind === 'cut-off');
  return {
    columns: columns.map((column, position) => omitExplainedLosses(column, position, cutOffs)),
    stretches,
    delays,
    headingRows: 3,
    namesSlots: options.namesSlot,
    unit: 'ballot',
    earlierCount: 0,
    pannedBy: options.pannedBy,
    key: getKey(context, columns, stretches),
  };
}

/** On a lane that is cut off, a cross needs no word. */
function omitExplainedLosses(
  column: Column,
  position: number,
  cutOffs: readonly Stretch[],
): Column {
  const lanes = cutOffs
    .filter(({ from, to }) => from < position && position < (to ?? Infinity))
    .map(({ lane }) => lane);
  if (lanes.length === 0) return column;
  const marks = column.marks.map((mark) =>
    mark.kind === 'lost' && lanes.includes(mark.lane)
      ? { ...mark, label: shorten(mark.label ?? []) }
      : mark,
  );
  return { ...column, marks };
}

/** Names only the symbols that are in the picture. */
function getKey(
  { contest }: Context,
  columns: readonly Column[],
  stretches: readonly Stretch[],
): string[] {
  const marks = columns.flatMap((column) => column.marks);
  // The first ballot stays the same while the contest goes on.
  const ballot = contest.ballots[0]?.ballot;
  const meaning = ballot?.server
    ? `${formatBallot(ballot)}: round ${ballot.round} of ${formatAddress(ballot.server)}`
    : '';
  const parts: readonly (readonly [isNeeded: boolean, text: string])[] = [
    [true, '▸ proposer'],
    [marks.some(({ reply }) => reply === 'late'), 'pale: late or routine'],
    [stretches.some(({ kind }) => kind === 'leading'), 'thick lane: thinks it leads'],
    [meaning !== '', meaning],
  ];
  return parts.flatMap(([isNeeded, text]) => (isNeeded ? text : []));
}

/** Null if a slide hides all its messages. */
function getPhaseColumn(context: Context, entry: PhaseEntry, position: number): Column | null {
  const { phase, origin, responses, delayed } = entry;
  const { kind, ballot, startedAt } = phase;
  const isShown = ({ request }: AcceptorResponse): boolean =>
    !request || !context.isHidden?.(request);
  const sent = [...responses, ...delayed].filter(({ request }) => request !== null);
  if (sent.length > 0 && !sent.some(isShown)) return null;

  const ballotName = formatBallot(ballot.ballot);
  const tone = TONES[kind];
  const title: Label = [
    { text: kind, tone },
    { text: ballotName, tone: 'strong' },
  ];
  const value =
    kind === 'accept' && ballot.proposal ? [getChip(context, ballot.proposal.value)] : [];
  const detail: Detail =
    origin === null
      ? describeValue(context, phase)
      : { ...describeArrival(context, responses), value };
  const detailLabel = formatDetail(detail);
  const responsesSoFar = context.entries
    .filter(
      (one, at): one is PhaseEntry => at <= position && one.kind === 'phase' && one.phase === phase,
    )
    .flatMap((one) => one.responses);
  const tally = getPhaseTally(context, context.contest, phase, responsesSoFar);
  const {
    footer,
    briefFooter = footer,
    isCited,
  } = describeResult(context, entry, responsesSoFar, tally);
  const marks = [
    ...responses.filter(isShown).flatMap((one) => getMark(context, entry, one) ?? []),
    ...delayed.filter(isShown).map((one) => getDelayedMark(context, one)),
  ];
  const steps = responses.map(({ eventIndex }) => eventIndex);
  const firstStep = origin === null ? startedAt : Math.min(...steps);
  // What arrives after the decision does not explain it, so it must not fold the columns that do.
  const followsDecision = context.entries
    .slice(0, position)
    .some((one) => one.kind === 'decisions');
  const isTooLate = origin !== null && followsDecision;
  const importance = isCited ? 'cited' : isTooLate ? 'minor' : getImportance(context, phase);
  const isSurplus = footer.length === 0 && marks.every((mark) => mark.kind !== 'rejected');
  return {
    key: `${kind} ${ballotName} ${firstStep}`,
    name: [title, detailLabel, footer]
      .map((label) => getText([shorten(label)]))
      .filter(Boolean)
      .join(', '),
    firstStep,
    lastStep: Math.max(firstStep, ...steps),
    heading: [title, detailLabel],
    fullHeading: [
      [{ text: kind, tone }],
      [{ text: `ballot ${ballotName}`, narrowText: ballotName }],
      detailLabel,
    ],
    subheading: detail.replaced,
    slotName: getSlotName(context, context.contest.slot),
    reason: explainBallotName(ballot.ballot),
    marks: marks.sort((a, b) => a.lane - b.lane),
    footer: footer.length > 0 ? footer : undefined,
    tally: footer.length > 0 ? tally : undefined,
    brief: abbreviate(title, detail, briefFooter),
    line: { kind: 'solid', tone, ...(value[0] && { styleIndex: value[0].styleIndex ?? null }) },
    proposer: origin === null ? ballot.proposer : undefined,
    repliesTo: ballot.proposer,
    isLate: origin !== null,
    group: ballotName,
    importance,
    isRoutine: isSurplus || importance === 'minor' || isUneventfulPrepare(context, phase),
    isChoice: footer.some((part) => part.tone === 'chosen'),
    hasFailed:
      !tally.isInProgress && countMissing(tally) > 0 && hasEndedInPhase1(context.contest, ballot),
  };
}

/** Two ballots take this many columns, which a reader can still take in at once. */
const MAX_EQUAL_PHASES = 4;

/** Whether, in a long contest, a phase 1 has simply succeeded: it has found no vote, stopped no rival and led to no choice. */
function isUneventfulPrepare(
  { phaseCount, rejections, contest }: Context,
  { kind, ballot, responses }: BallotPhase,
): boolean {
  if (kind !== 'prepare' || !ballot.proposal || phaseCount <= MAX_EQUAL_PHASES) return false;
  if (contest.choices.some((choice) => compareBallots(choice.ballot, ballot.ballot) === 0))
    return false;
  const hasStoppedRival = rejections.some(
    ({ higherBallot = null }) => compareBallots(higherBallot, ballot.ballot) === 0,
  );
  return !hasStoppedRival && responses.every(({ vote, result }) => !vote && result !== 'rejected');
}

/** Why these responses have a column of their own. A punctual message may need one too, to keep a lane in order. */
function describeArrival(
  context: Context,
  responses: readonly AcceptorResponse[],
): Omit<Detail, 'value'> {
  if (responses.every(({ lostRequest }) => lostRequest)) return { word: 'resent', isKeyWord: true };
  const isDelayed = ({ request }: AcceptorResponse): boolean =>
    request !== null && wasDelayed(context, request);
  // A script delays a message by delivering others first.
  const isLate = !isUnscripted(context.scenario) || responses.some(isDelayed);
  return isLate ? { word: 'late', isKeyWord: true } : { word: 'arrives' };
}

const hasEndedInPhase1 = ({ choices }: Contest, ballot: ContestBallot): boolean =>
  ballot.proposal === null && (ballot.supersededAt !== null || choices.length > 0);

/** The second row of a heading. */
interface Detail {
  readonly word?: string;
  /** The word matters more than the phase, as "adopts" does. */
  readonly isKeyWord?: boolean;
  /** No other column shows the value, so even a brief heading must. */
  readonly isOnlyMention?: boolean;
  readonly value: Label;
  /** Names the proposer's own value, which has had to give way. */
  readonly replaced?: Label;
}

function formatDetail({ word, isKeyWord, value }: Detail): Label {
  if (!word) return value;
  if (word === 'own') return [{ text: 'its own', narrowText: word }, ...value];
  return [isKeyWord ? { text: word, tone: 'strong' } : { text: word }, ...value];
}

/** One part to a row. A key word takes the place of the phase. */
function abbreviate(title: Label, detail: Detail, footer: Label): Column['brief'] {
  const [phase, ballot] = title as [LabelPart, LabelPart];
  const text = (detail.isKeyWord && detail.word) || phase.text;
  // Without its word, the value that a proposer wants would seem to travel with the prepare.
  const wanted = detail.isOnlyMention ? formatDetail(detail) : [];
  const value = detail.word === 'wants' ? wanted : detail.value;
  const rows = [[{ ...phase, text }], [ballot], value];
  return {
    heading: rows.filter((row) => row.length > 0),
    footer: footer.length > 0 ? footer : undefined,
  };
}

function getImportance(
  { contest, entries }: Context,
  { kind, ballot }: BallotPhase,
): Column['importance'] {
  // The user may still want to release an accept that is held.
  const hasPendingAccept = entries.some(
    (entry) =>
      entry.kind === 'phase' &&
      entry.phase.kind === 'accept' &&
      entry.phase.ballot === ballot &&
      entry.responses.some(({ result }) => result === 'inFlight'),
  );
  // A value's first votes are what later promises report.
  const value = kind === 'accept' ? ballot.proposal?.value : NO_OP;
  const hasFirstVotes =
    value !== NO_OP && contest.ballots.find(({ proposal }) => proposal?.value === value) === ballot;
  if (hasPendingAccept || hasFirstVotes || isDecisive(contest, ballot)) return 'kept';
  // A ballot that ended in phase 1 has left no vote that anyone could adopt.
  if (!hasEndedInPhase1(contest, ballot)) return undefined;
  if (!isUnansweredFirstTry(contest, ballot)) return 'minor';
  // The closing caption says why a value has lost.
  return contest.choices.some(({ value }) => value !== ballot.ownValue) ? 'cited' : 'kept';
}

/** Whether a user's value first failed because too few acceptors answered, which its later ballots only repeat. */
function isUnansweredFirstTry({ ballots }: Contest, ballot: ContestBallot): boolean {
  const { ownValue, supersededAt, messages } = ballot;
  const isFirstTry = ballots.find((one) => one.ownValue === ownValue) === ballot;
  const wasRejected = messages.some(
    ({ message }) => describeMessage(message).category === 'reject',
  );
  return (
    ownValue !== null && ownValue !== NO_OP && isFirstTry && supersededAt !== null && !wasRejected
  );
}

/** Whether a ballot chose the value, or cast the vote that the choosing or the latest ballot adopted. */
function isDecisive({ ballots, choices: [choice] }: Contest, { ballot }: ContestBallot): boolean {
  const chooser = ballots.find((one) => choice && compareBallots(one.ballot, choice.ballot) === 0);
  const decisive = chooser ?? ballots.findLast(({ proposal }) => proposal);
  return [chooser?.ballot, decisive?.proposal?.highest?.ballot].some(
    (one) => one !== undefined && compareBallots(one, ballot) === 0,
  );
}

/** Whether this is the first ballot to adopt a value in place of one that no ballot proposes. */
function givesUpValue({ ballots }: Contest, ballot: ContestBallot): boolean {
  const { ownValue } = ballot;
  const isProposed = ballots.some(({ proposal }) => proposal?.value === ownValue);
  return !isProposed && ballots.find((one) => one.ownValue === ownValue && one.proposal) === ballot;
}

/** The value, with where it comes from. */
function describeValue(context: Context, { kind, ballot }: BallotPhase): Detail {
  const { ownValue, proposal } = ballot;
  if (kind === 'prepare') {
    if (context.hidesOrigins) return { value: [] };
    if (ownValue === null) return { word: 'election', value: [] };
    // A slide's caption says what its proposer wants.
    const isOnlyMention = isUnscripted(context.scenario) && givesUpValue(context.contest, ballot);
    return { word: 'wants', isOnlyMention, value: [getChip(context, ownValue)] };
  }
  if (!proposal) return { value: [] };
  const value = [getChip(context, proposal.value)];
  if (context.hidesOrigins) return { value };
  if (proposal.highest?.value === proposal.value) {
    const adoption = { word: 'adopts', isKeyWord: true, value };
    if (ownValue === null || ownValue === proposal.value) return adoption;
    const { text } = getChip(context, ownValue);
    return { ...adoption, replaced: [{ text: `instead of ${text}`, narrowText: `not ${text}` }] };
  }
  if (ownValue === proposal.value) return { word: 'own', value };
  if (ownValue !== null || proposal.value === NO_OP) return { value };
  // Without this, a command that has reached two leaders would look adopted.
  const wasProposedBefore = context.contest.ballots.some(
    (other) =>
      other.proposal?.value === proposal.value && other.proposal.eventIndex < proposal.eventIndex,
  );
  return { word: wasProposedBefore ? 'from client' : 'new', value };
}

/** What the phase has achieved in this column and those before it. */
function describeResult(
  context: Context,
  { phase, responses }: PhaseEntry,
  responsesSoFar: readonly AcceptorResponse[],
  tally: Tally,
): { readonly footer: Label; readonly briefFooter?: Label; readonly isCited?: boolean } {
  const { kind, majority } = phase;
  const agreed = responsesSoFar.filter((one) => agrees(phase, one));
  const agreedBefore = agreed.length - responses.filter((one) => agrees(phase, one)).length;
  const count: Label = [{ text: `${agreed.length} of ${tally.size}` }];
  if (agreedBefore >= majority) return { footer: [] };
  if (agreed.length >= majority) {
    const { ballot, proposal } = phase.ballot;
    const { choices, ballots } = context.contest;
    const isChoice = choices.some(
      (choice) => compareBallots(choice.ballot, ballot) === 0 && choice.value === proposal?.value,
    );
    // The winner's promises are why the ballots before it lost, unless a rejection shows that better.
    const hasRejection = context.rejections.length > 0;
    const isCited = isChoice && phase.ballot !== ballots[0] && !hasRejection;
    if (kind === 'prepare') return { ...describeMajority(context, tally), isCited };
    if (context.hidesChosen) return { footer: count };
    const star = `★ ${context.terms.chosen}`;
    const needsEarlierVotes = agreed.length - agreedBefore < majority;
    const voters = needsEarlierVotes ? `: ${formatVoters(agreed)}` : '';
    const wording = isChoice
      ? { text: star + voters }
      : { text: `${star} again${voters}`, narrowText: `★ again${voters}` };
    const briefFooter: Label = [
      { text: isChoice ? star : '★ again', narrowText: '★', tone: 'chosen' },
    ];
    return { footer: [{ ...wording, tone: 'chosen' }], briefFooter, isCited: isChoice };
  }
  if (tally.isInProgress && !context.hidesChosen) {
    const missing = countMissing(tally);
    return { footer: describeShortfall(missing), briefFooter: describeBriefShortfall(missing) };
  }
  const highest = findHigherBallot(phase, responses);
  if (!highest) return { footer: describeFailure(context, phase, count), briefFooter: count };
  return {
    footer: [{ text: `${formatBallot(highest)} is higher`, tone: 'fault' }],
    briefFooter: [{ text: 'too low', tone: 'fault' }],
  };
}

/** An election has no column for its new leader, so the footer names it. */
function describeMajority(
  { trace }: Context,
  { steps, majority }: Tally,
): { readonly footer: Label; readonly briefFooter?: Label } {
  const step = steps[majority - 1] as number;
  const { slotEvents } = trace;
  const event = slotEvents
    .slice(countSlotEvents(slotEvents, step - 1), countSlotEvents(slotEvents, step))
    .find(({ kind }) => kind === 'lead');
  if (event?.kind !== 'lead') return { footer: [{ text: 'majority' }] };
  return {
    footer: [{ text: `${formatAddress(event.server)} is leader`, tone: 'strong' }],
    briefFooter: [{ text: 'leader', tone: 'strong' }],
  };
}

/** The footer names the voters if their votes are spread over several columns. */
const formatVoters = (votes: readonly AcceptorResponse[]): string =>
  votes
    .map(({ acceptor }) => acceptor)
    .sort((a, b) => a - b)
    .map(formatAddress)
    .join(' ');

function getMark(
  context: Context,
  entry: PhaseEntry,
  response: AcceptorResponse,
): ColumnMark | null {
  const { phase } = entry;
  const look = getLook(context, entry, response);
  if (!look) return null;
  const { acceptor: lane, request, eventIndex, result, vote } = response;
  const report = vote
    ? `, and reports ${formatValueLabel(vote.value)} at ${formatBallot(vote.ballot)}`
    : '';
  const reply = look.reply ? `; ${REPLY_FATES[look.reply]}` : '';
  const hasAnswered = result === 'promised' || result === 'accepted' || result === 'rejected';
  const verb = result === 'promised' || result === 'accepted' ? context.terms[result] : result;
  const deed = `${formatAddress(lane)} ${verb}`;
  if (request) {
    const description = hasAnswered ? `${deed}${report}${reply}` : '';
    const message = getColumnMessage(context, request, description);
    const answer =
      response.reply && !context.isHidden?.(response.reply)
        ? getJourney(response.reply, context)
        : undefined;
    return { ...look, lane, message, request: getJourney(request, context), answer };
  }
  const name = `${deed} its own ${phase.kind} ${formatBallot(phase.ballot.ballot)}${report}`;
  return { ...look, lane, own: { name, step: eventIndex } };
}

const REPLY_FATES: Readonly<Record<NonNullable<ColumnMark['reply']>, string>> = {
  inFlight: 'the reply is in flight',
  late: 'the reply came too late to count',
  lost: 'the reply was lost',
};

/** Null for an acceptor that was down, which its lane already says. */
function getLook(
  context: Context,
  { phase, origin, laterRejections }: PhaseEntry,
  response: AcceptorResponse,
): Omit<ColumnMark, 'lane'> | null {
  const { request, result, vote, replyFate, keptValue } = response;
  const { proposal } = phase.ballot;
  const reply = replyFate === 'counted' ? undefined : replyFate;
  switch (result) {
    case 'promised': {
      // A promise that is still in flight when phase 2 begins will not count either.
      const fate = reply === 'inFlight' && proposal ? 'late' : reply;
      const lacksMajority =
        phase.responses.filter((one) => agrees(phase, one)).length < phase.majority;
      if (!vote)
        return {
          kind: 'promised',
          // Without a majority, it would seem to be the promise that completes one.
          ...(fate === 'late' &&
            lacksMajority && {
              fullLabel: [[{ text: context.terms.promised }], [{ text: 'too late' }]],
            }),
          label: [{ text: context.terms.promised }],
          briefLabel: [{ text: 'yes' }],
          reply: fate,
        };
      const chip = getChip(context, vote.value);
      // A class would otherwise think that the proposer has broken the rule.
      const wasMissed = fate === 'late' && proposal !== null && vote.value !== proposal.value;
      const label = wasMissed
        ? [chip, { text: 'too late' }]
        : [{ text: 'has' }, chip, { text: formatBallot(vote.ballot) }];
      const fullLabel = wasMissed
        ? [[{ text: 'reports' }, chip], [{ text: 'too late' }]]
        : [[{ text: 'reports' }], [chip, { text: formatBallot(vote.ballot) }]];
      const briefLabel = [{ text: 'has' }, chip];
      return { kind: 'promised', fullLabel, label, briefLabel, reply: fate, isReport: true };
    }
    case 'accepted': {
      const chip = getChip(context, keptValue ?? proposal?.value ?? '');
      if (keptValue !== undefined)
        return { kind: 'accepted', label: [{ text: 'keeps' }, chip], reply };
      return {
        kind: 'accepted',
        fullLabel: [[{ text: context.terms.accepted }]],
        label: [chip],
        reply,
      };
    }
    case 'rejected': {
      // A column of its own is there to show that the acceptor refused, whoever still listened.
      const isPale = origin === null && response.reply && wasIgnored(context, response.reply);
      // Its cause stands further right, so the lane alone does not explain it.
      const cause = laterRejections.includes(response) ? response.higherBallot : null;
      const reason = cause
        ? `after ${formatBallot(cause)}`
        : explainRejection(context, phase, response);
      return {
        kind: 'rejected',
        fullLabel: reason ? [[{ text: 'rejected' }], [{ text: reason }]] : undefined,
        label: [{ text: reason ? `rejected, ${reason}` : 'rejected', narrowText: 'rejected' }],
        briefLabel: [{ text: 'no' }],
        reply: isPale ? 'late' : reply,
      };
    }
    case 'ignored':
      return { kind: 'ignored', label: [{ text: 'no reply' }] };
    case 'inFlight':
      return { kind: 'pending' };
    case 'lost':
      return LOST_MARK;
    case 'unreachable': {
      // The user can still restart the server in time. A script leaves such messages undelivered.
      const isInFlight = request && getMessageFateAt(request, context.eventIndex) === 'underWay';
      return isInFlight && isUnscripted(context.scenario) ? { kind: 'pending' } : null;
    }
  }
}

/** A leader's acceptors vote only in the ballot that they have promised, so they reject even a higher one. */
function explainRejection(
  { snapshot, terms }: Context,
  { kind, ballot }: BallotPhase,
  { higherBallot: promised = null }: AcceptorResponse,
): string | null {
  const needsPromise = kind === 'accept' && getProtocol(snapshot.protocol).hasLeader;
  const lacksPromise = needsPromise && compareBallots(promised, ballot.ballot) < 0;
  return lacksPromise ? `not ${terms.promised}` : null;
}

/** What a request leaves in the column of its phase when it takes effect in a later one. */
function getDelayedMark(
  context: Context,
  { acceptor: lane, lostRequest }: AcceptorResponse,
): ColumnMark {
  if (!lostRequest)
    return { lane, kind: 'pending', label: [{ text: 'in flight', narrowText: '…' }] };
  return { ...LOST_MARK, lane, message: getColumnMessage(context, lostRequest) };
}

function getDecisionColumn(context: Context, entry: DecisionsEntry): Column | null {
  const { decisions } = entry;
  const { terms, trace, eventIndex, contest } = context;
  const first = decisions[0] as DecisionEvent;
  const announcements = listAnnouncements(context, first);
  if (announcements.length > 0 && announcements.every((one) => context.isHidden?.(one)))
    return null;

  const label = getDecidedLabel(context, first.value);
  const chip = getChip(context, first.value);
  const title: Label = [{ text: terms.decided, tone: 'decided' }];
  const learned = decisions.map(({ server: lane, causeId, eventIndex: step }): ColumnMark => {
    const cause = trace.messages[(causeId ?? 0) - 1];
    if (cause && announcesDecision(cause, contest.slot))
      return {
        lane,
        kind: 'learned',
        label,
        message: getColumnMessage(context, cause),
        request: getJourney(cause, context),
      };
    return {
      lane,
      kind: 'learned',
      label,
      own: { name: `${formatAddress(lane)} ${terms.decided}`, step },
    };
  });
  const missing = announcements.flatMap((one): ColumnMark | [] => {
    const fate = getMessageFateAt(one, eventIndex);
    const isDown = context.snapshot.world.nodes[one.to - 1]?.status === 'crashed';
    const hasMark = learned.some(({ lane }) => lane === one.to);
    if (hasMark || isDown || fate === 'received' || fate === 'crashed') return [];
    return {
      lane: one.to,
      ...(fate === 'underWay' ? { kind: 'pending' } : LOST_MARK),
      message: getColumnMessage(context, one),
      request: getJourney(one, context),
    };
  });
  const marks = [...learned, ...missing].filter(
    (mark, i, all) => all.findIndex(({ lane }) => lane === mark.lane) === i,
  );
  // A server that catches up later must not fold the ballots that explain the choice.
  const isFirst = context.entries.find(({ kind }) => kind === 'decisions') === entry;
  return {
    key: `decided ${first.eventIndex}`,
    name: `${terms.decided} ${formatValueLabel(first.value)}`,
    firstStep: first.eventIndex,
    lastStep: decisions.at(-1)?.eventIndex ?? first.eventIndex,
    heading: [title, [chip]],
    fullHeading: [title, [], [chip]],
    brief: { heading: [[{ text: '✓', tone: 'decided' }]] },
    slotName: getSlotName(context, contest.slot),
    marks: marks.sort((a, b) => a.lane - b.lane),
    line: {
      kind: 'solid',
      tone: 'decided',
      styleIndex: chip.styleIndex ?? null,
    },
    importance: isFirst ? 'kept' : 'minor',
    isRoutine: !isFirst && contest.choices.length === 1,
    decidedValue: isFirst ? first.value : undefined,
    proposer: announcements[0]?.from,
  };
}
