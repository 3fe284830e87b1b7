import { greatest } from 'd3-array';
import { getMessageCategory } from '../../cluster/messages';
import { describeMessage } from '../../cluster/presenters';
import { compareBallots, formatBallot, isSameBallot } from '../../paxos/ballot';
import type { ProtocolLabels } from '../../paxos/protocolLabels';
import type { Vote } from '../../paxos/vote';
import { isClerk } from '../../protocol-api/clerkCalls';
import type { ClusterEvent } from '../../protocol-api/world';
import type { Contest, ContestBallot } from '../../session/explanation/contest';
import {
  findChoiceEvent,
  findRequestBefore,
  listDecisions,
} from '../../session/explanation/contest';
import { getCause } from '../../session/explanation/recentEvents';
import { getMessageFateAt } from '../../session/indexes/runTrace';
import { isRoutine } from '../../session/indexes/traceSelections';
import { getProtocolLabels } from '../../session/narration/protocolLabels';
import { formatAddress } from '../../sim/address';
import { microsToMs } from '../../sim/time';
import {
  getParts,
  getText,
  type Label,
  type TimelineArrow,
  type TimelineContest,
  type TimelineModel,
} from '../../ui/diagrams/timeline/model';
import {
  buildTimelineModel,
  type TimelineOptions,
  type TimelineSource,
} from './buildTimelineModel';
import {
  getBallotNotes,
  getDecisionNote,
  getMarks,
  getOtherSlotNotes,
  nameCrashedServer,
} from './contestNotes';
import { createLabel, getValuePart, type LabelContext } from './labelParts';
import { DEFAULT_STYLE } from './timelineStyle';

/** The options of the timeline that a contest replaces. Its emphasis still decides about the clients' messages. */
type ContestOptions = TimelineOptions & Required<Pick<TimelineOptions, 'getEmphasis'>>;

/** With more ballots, their order would not fit in the key. */
const MAX_ORDERED_BALLOTS = 5;

/** A timeline in which the promises and votes of one slot are marks on the lanes. */
export function buildContestTimeline(
  source: TimelineSource,
  contest: Contest,
  options: ContestOptions,
): TimelineModel {
  const { records, snapshot, vocabulary } = source;
  const firstStep = findFirstStep(source, contest);
  const decisive = selectDecisiveMessages(source, contest);
  const acted = findActedMessages(source, firstStep, options.lastStep);
  const model = buildTimelineModel(source, {
    ...options,
    firstStep,
    focusStep: firstStep,
    messageCount: Infinity,
    pinned: [...(options.pinned ?? []), ...decisive, ...acted.keys()],
    style: {
      ...options.style,
      noteKinds: ['status'],
      shortensDrops: true,
      labels: 'normal',
      namesHoles: false,
    },
    getEmphasis(traced) {
      const given = options.getEmphasis(traced);
      const { category } = describeMessage(traced.message);
      if (given === 'pointed') return given;
      if (traced.sentEventIndex < firstStep) return 'absent';
      // A slide may hide a message, but not the cause of a mark.
      const fate = getMessageFateAt(traced, options.lastStep);
      const isDecisive = decisive.has(traced.id) && fate !== 'crashed';
      if (isDecisive && (given !== 'absent' || fate === 'received'))
        return given === 'evidence' ? given : 'strong';
      if (given === 'absent') return given;
      if (acted.has(traced.id)) return 'evidence';
      // In PMMC every replica proposes to every leader, again and again, and most of that has no effect.
      if (given === 'pale' && category === 'request' && !isClerk(traced.from)) return 'absent';
      const isOfPhase = ['prepare', 'promise', 'accept', 'accepted', 'reject', 'decided'].includes(
        category,
      );
      return isOfPhase && given !== 'evidence' ? 'pale' : given;
    },
  });

  const context = {
    ...source,
    eventIndex: options.lastStep,
    terms: getProtocolLabels(snapshot.protocol, vocabulary),
    namesSlots: options.style?.slotNaming !== 'never',
    style: { ...DEFAULT_STYLE, ...options.style },
    getMoment: (step: number) => ({
      step,
      time: microsToMs(records.eventAt(Math.floor(step))?.at ?? 0),
    }),
  };
  const marks = getMarks(contest, firstStep, context);
  const notes = [
    ...marks,
    ...contest.ballots.flatMap((ballot) => getBallotNotes(ballot, contest.slot, context)),
    ...model.notes.map(nameCrashedServer),
    ...getDecisionNote(contest, context),
    ...getOtherSlotNotes(contest, model.arrows, context),
  ].sort((a, b) => a.at.step - b.at.step);
  const arrows = labelArrows(model.arrows, contest, acted, context);
  return {
    ...model,
    firstStep: Math.min(firstStep, marks[0]?.at.step ?? firstStep),
    arrows,
    notes,
    contest: {
      slot: contest.slot,
      slotName: context.namesSlots ? `In ${context.terms.position} ${contest.slot}` : '',
      key: getKey(contest, model, context.terms),
      foldable: listFoldable(contest),
    },
  };
}

/** The picture begins with the request that set off the first ballot. */
function findFirstStep(source: TimelineSource, { firstEvent }: Contest): number {
  const cause = getCause(source, firstEvent);
  const isByRequest = cause && getMessageCategory(cause.message) === 'request';
  return findRequestBefore(source, isByRequest ? cause.sentEventIndex : firstEvent);
}

/** The ids of the messages that left a mark, moved a proposer on, or are still on their way. */
function selectDecisiveMessages(source: TimelineSource, contest: Contest): ReadonlySet<number> {
  const { slot, ballots, changes } = contest;
  const decisions = listDecisions(source, slot);
  const chosenAt = findChoiceEvent(contest) ?? Infinity;
  // A retry that begins after the choice and proposes nothing changes no outcome.
  const isIdle = ({ startedAt, proposal }: ContestBallot): boolean =>
    !proposal &&
    decisions.length > 0 &&
    startedAt > chosenAt &&
    source.records.eventAt(startedAt)?.type === 'fire';
  const idle = new Set(ballots.filter(isIdle).flatMap(({ messages }) => messages));
  const decisive = [...changes, ...decisions].flatMap(
    ({ eventIndex }) => getCause(source, eventIndex) ?? [],
  );
  for (const { messages, proposal, abandonedAt, rejection } of ballots) {
    if (rejection) decisive.push(rejection.request, rejection.reply);
    const phase1End = proposal?.eventIndex ?? abandonedAt ?? Infinity;
    const phase2End = decisions[0]?.eventIndex ?? Infinity;
    for (const one of messages) {
      const category = getMessageCategory(one.message);
      const fate = getMessageFateAt(one, source.eventIndex);
      const phaseEnd = category === 'promise' ? phase1End : phase2End;
      const isReply = category === 'promise' || category === 'accepted';
      const isCounted = isReply && fate === 'received' && (one.endEventIndex ?? 0) <= phaseEnd;
      const isOnItsWay = fate === 'underWay' && phaseEnd === Infinity && !isRoutine(one);
      if (isCounted || isOnItsWay) decisive.push(one);
    }
  }
  return new Set(decisive.filter((one) => !idle.has(one)).map(({ id }) => id));
}

const ACTION_WORDS: Readonly<Partial<Record<ClusterEvent['type'], string>>> = {
  drop: 'dropped',
  hold: 'held',
  release: 'delayed',
  duplicate: 'duplicated',
};

/** What was last done to each message on which the user or the script has acted, by its id. */
function findActedMessages(
  { trace, records }: TimelineSource,
  firstStep: number,
  lastStep: number,
): ReadonlyMap<number, string> {
  const acted = new Map<number, string>();
  for (const eventIndex of trace.actions.filter((at) => at >= firstStep && at <= lastStep)) {
    const event = records.eventAt(eventIndex);
    if (event && 'wire' in event) acted.set(event.wire, ACTION_WORDS[event.type] ?? '');
  }
  return acted;
}

const getName = ({ lines }: TimelineArrow): string => lines[0]?.[0]?.text ?? '';

/** Gives a label only to the arrows that say more than the marks do, and one label to a broadcast. */
function labelArrows(
  arrows: readonly TimelineArrow[],
  { ballots }: Contest,
  acted: ReadonlyMap<number, string>,
  context: LabelContext,
): readonly TimelineArrow[] {
  const owners = new Map(
    ballots.flatMap((ballot) => ballot.messages.map(({ id }) => [id, ballot] as const)),
  );
  const written = new Set<string>();

  function getLabel(arrow: TimelineArrow): Label | undefined {
    const { id, lines, focus, category, status, dropLabel } = arrow;
    const owner = owners.get(id);
    const action = acted.get(id);
    if (action)
      return createLabel([
        status === 'dropped' && action !== 'dropped' ? `${action}, then lost` : action,
      ]);
    if (focus === 'past') return undefined;
    if (status === 'dropped') return createLabel([dropLabel ?? '']);
    if (context.style.doneCarriers.includes(id)) return getParts(lines);
    const reported = owner?.proposal?.report?.id === id ? owner.proposal.highest : null;
    if (reported) return createLabel(['reports', getValuePart(reported.value, context)]);
    // A slide may point at a report before it has arrived.
    const isPointedPromise = category === 'promise' && focus === 'pointed' && status === 'pending';
    const [vote] = isPointedPromise ? getParts(lines).filter(({ kind }) => kind === 'value') : [];
    if (owner && vote) return createLabel(['reports', vote]);
    const isOfClient = category === 'request' || category === 'reply';
    if (!owner) return isOfClient || focus !== undefined ? getParts(lines) : undefined;
    // Until a message arrives, no mark says what it is.
    const isOpenRequest = status === 'pending' && (category === 'prepare' || category === 'accept');
    return isOpenRequest || focus === 'pointed' ? createLabel([getName(arrow)]) : undefined;
  }

  /** One event may send messages of several kinds, which must not share a label. */
  const getBroadcast = (arrow: TimelineArrow): string =>
    `${arrow.sent.step} ${getName(arrow)} ${getText([getLabel(arrow) ?? []])}`;

  /** An arrow is hard to follow through a crowd, so the label of an action names its message if it can. */
  function getFullLabel(arrow: TimelineArrow, label: Label): Label {
    const action = getText([label]);
    const copies = arrows.filter(
      (one) => acted.has(one.id) && getBroadcast(one) === getBroadcast(arrow),
    );
    const receivers = new Set(copies.map(({ to }) => formatAddress(to)));
    // A proposer may have several ballots, and a ballot's name also says whose it is.
    const ballot = owners.get(arrow.id)?.ballot;
    const sender = ballot?.server === arrow.from ? formatBallot(ballot) : formatAddress(arrow.from);
    const route = `${sender}→${[...receivers].join(', ')}`;
    return createLabel([getName(arrow), route, action]);
  }

  return arrows.map((arrow) => {
    const owner = owners.get(arrow.id);
    const label = getLabel(arrow);
    const broadcast = getBroadcast(arrow);
    const isWritten = written.has(broadcast);
    written.add(broadcast);
    const isDecidingReport = owner?.proposal?.report?.id === arrow.id;
    const focus = acted.has(arrow.id) ? 'evidence' : arrow.focus;
    return {
      ...arrow,
      ballot: owner && formatBallot(owner.ballot),
      label: isWritten ? undefined : label,
      fullLabel: label && acted.has(arrow.id) ? getFullLabel(arrow, label) : undefined,
      focus: isDecidingReport ? 'pointed' : focus,
    };
  });
}

function getKey(
  { ballots, choices }: Contest,
  { arrows, waits = [] }: TimelineModel,
  terms: ProtocolLabels,
): TimelineContest['key'] {
  const symbols: string[] = [];
  if (choices.length > 0) symbols.push(`★ ${terms.chosen} by these votes`);
  if (arrows.some(({ status }) => status === 'dropped')) symbols.push('✕ lost');
  // Only each ballot's first rejection has a note.
  if (arrows.some(({ category, focus }) => category === 'reject' && focus === 'past'))
    symbols.push('pale red: more rejections');
  if (waits.some(({ status }) => status === 'expired')) symbols.push('bar: timer');
  if (ballots.every(({ ownValue }) => ownValue === null)) symbols.push('a leader has no own value');
  const order = ballots
    .map(({ ballot }) => ballot)
    .sort(compareBallots)
    .map(formatBallot);
  if (order.length > 1 && order.length <= MAX_ORDERED_BALLOTS)
    symbols.push(`ballots ${order.join(' < ')}`, 'a ballot is round.server');
  return { letters: `P ${terms.promised} · A ${terms.accepted}`, symbols };
}

/**
 * The oldest first. The ballot that chose and the current one always stay, with those that their
 * reasons name. A ballot that only some other reason names is folded last of all.
 */
function listFoldable({ ballots, choices }: Contest): readonly string[] {
  const highest = greatest(ballots, (a, b) => compareBallots(a.ballot, b.ballot));
  const isOf = ({ ballot }: ContestBallot, vote: Vote | null | undefined): boolean =>
    isSameBallot(vote?.ballot ?? null, ballot);
  const isCurrent = (one: ContestBallot): boolean =>
    one === highest || (one === ballots.at(-1) && !one.rejection);
  const main = ballots.filter(
    (one) => isCurrent(one) || choices.some((choice) => isOf(one, choice)),
  );
  const isNamed = (one: ContestBallot, by: readonly ContestBallot[]): boolean =>
    by.some(({ proposal }) => isOf(one, proposal?.highest) || isOf(one, proposal?.beaten));

  let shown = ballots;
  const foldable: string[] = [];
  for (;;) {
    const candidates = shown.filter((one) => !main.includes(one) && !isNamed(one, main));
    const next = candidates.find((one) => !isNamed(one, shown)) ?? candidates[0];
    if (!next) return foldable;
    shown = shown.filter((one) => one !== next);
    foldable.push(formatBallot(next.ballot));
  }
}
