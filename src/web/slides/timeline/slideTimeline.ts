import type { TracedMessage } from '#engine/history/runTrace';
import { findLatestRoundStart } from '#engine/narration/facts/bands/latestRound';
import type { SlideHighlight } from '#engine/narration/facts/focus/slideHighlight';
import { isRoutine } from '#engine/narration/facts/traceSelections';
import type { Snapshot } from '#engine/scenario/run';
import { matchesMessage } from '#engine/scenario/stepEvents';
import type { SlideOptions } from '#engine/session/lesson/slideOptions';
import { hidesCalls, showsChosen } from '#engine/session/lesson/slideOptions';
import type { SessionState } from '#engine/session/state/state';
import { getHighestSlot, getLogCell } from '#engine/snapshot/logCells';
import { getMessageSlot } from '#engine/snapshot/messageTitles';
import { getProtocolLabels } from '#engine/snapshot/protocolLabels';
import { isJsonEqual } from '#lib/json';
import { isClerk } from '#protocols/api/clerkCalls';
import { describeMessage } from '#protocols/registry/presenters';
import { hasCategoryTrait } from '#protocols/shared/categoryTraits';
import { isRoutineKind } from '#protocols/shared/presenter';
import type { LogCellState } from '#protocols/shared/viewModels';
import { findEnvelope, findServer } from '#simulator/world';
import { formatLogRoles } from '../../diagrams/log/model/buildLogModel.ts';
import { getLogRow } from '../../diagrams/log/model/logRow.ts';
import {
  buildTimelineModel,
  type TimelineOptions,
} from '../../diagrams/timeline/model/arrows/buildTimelineModel.ts';
import type { TimelineStyle } from '../../diagrams/timeline/model/arrows/timelineStyle.ts';
import { getRoundPhases } from '../../diagrams/timeline/model/bands/roundPhases.ts';
import { toColumnSource } from '../../diagrams/timeline/model/columns/columnTimeline.ts';
import {
  getEmphasis,
  isInStep,
  type TimelineSlide,
} from '../../diagrams/timeline/model/selection/slideMessages.ts';
import type { TimelineSource } from '../../diagrams/timeline/model/selection/timelineSource.ts';
import {
  type Emphasis,
  findStepAfterMessages,
} from '../../diagrams/timeline/model/selection/visibleEvents.ts';
import type { NoteKind, TimelineNote, TimelineSpan } from '../../diagrams/timeline/types/marks.ts';
import type { ArrowTimeline, TimelineModel } from '../../diagrams/timeline/types/timelineModel.ts';
import { labelAsAnswer } from './answerWords.ts';
import { shortenForPhone } from './phoneLabels.ts';
import { listRivalChoices, withStars } from './rivalChoices.ts';
import { buildSlideColumns } from './slideColumns.ts';
import { withRounds } from './slideRounds.ts';
import { listViewerDrops } from './whatIfMessages.ts';

/**
 * The most messages that a slide's timeline includes. This is more than fit on a slide, even
 * without labels.
 */
const MAX_MESSAGES = 60;
const MAX_PAST_MESSAGES = 24;

/** The most servers for which a label still fits between two rows of the timeline on a phone. */
const MAX_ROOMY_LANES = 5;

/**
 * The kinds of annotations that the timeline keeps when it is beside the log. Annotations on a
 * server's state in a slot are left out, because the log shows that.
 */
const NOTES_BESIDE_LOG: readonly NoteKind[] = [
  'crash',
  'status',
  'decision',
  'proposal',
  'chosen',
  'progress',
];

/** The kinds of timeline annotations that are still shown on a slide that hides its annotations. */
const ESSENTIAL_NOTES: readonly NoteKind[] = ['crash', 'status', 'chosen'];

/**
 * How many of the latest messages the timeline keeps in focus after the user has left the lesson's
 * script.
 */
const WHAT_IF_MESSAGES = 3;

/**
 * Returns the first event that the timeline treats as new on the current slide. New events are
 * those since the latest slide that is at an earlier event than the playback position. A slide on
 * which nothing happens therefore keeps the previous slide's events. Once the user has left the
 * script, the latest few messages count as new instead.
 */
export function findFocusStep(
  { lesson, eventIndex, trace }: Pick<SessionState, 'lesson' | 'eventIndex' | 'trace'>,
  getSlideEventIndex: (slide: number) => number | undefined,
): number {
  const { slide, leftAtEvent } = lesson;
  if (leftAtEvent !== null) {
    const filter = { slot: null, showsRoutine: false, showsPolls: false };
    return Math.min(
      eventIndex,
      findStepAfterMessages(trace, filter, eventIndex + 1, -WHAT_IF_MESSAGES) ?? 0,
    );
  }
  return findStepAfterSlide(slide, eventIndex, getSlideEventIndex);
}

export function findStepAfterSlide(
  slide: number,
  eventIndex: number,
  getSlideEventIndex: (slide: number) => number | undefined,
): number {
  for (let earlier = slide; earlier >= 0; earlier--) {
    const at = getSlideEventIndex(earlier);
    if (at !== undefined && at < eventIndex) return at + 1;
  }
  return 0;
}

/** Builds a slide's timeline as columns if the slide asks for them, and otherwise as arrows. */
export function buildSlideTimeline(...slide: Parameters<typeof buildSlideArrows>): TimelineModel {
  const [source, , options, highlight, leftAtEvent = null] = slide;
  return buildSlideColumns(source, options, highlight, leftAtEvent) ?? buildSlideArrows(...slide);
}

/**
 * Builds a slide's timeline, which emphasizes the events that are new on the slide and shows
 * earlier ones as background.
 * @param stepStart the first event that is new on this slide
 * @param highlight what the slide highlights, or null if nothing
 * @param leftAtEvent the event at which the user left the script, by changing the run or starting
 *   an exercise. Messages that the slide hid before that event stay hidden, but later ones are
 *   drawn.
 * @param firstStep the first event to show, if it should differ from the slide's default
 */
export function buildSlideArrows(
  source: TimelineSource,
  stepStart: number,
  options: SlideOptions,
  highlight: SlideHighlight | null,
  leftAtEvent: number | null = null,
  isPhone = false,
  firstStep?: number,
): ArrowTimeline {
  // On the first slide, "hide the past" means hiding the run's earlier rounds.
  const hidesEarlierRounds = stepStart === 0 && !options.showsPast && !options.isGrowing;
  const focusStep = hidesEarlierRounds ? findLatestRoundStart(source) : stepStart;
  const { trace, eventIndex, snapshot } = source;
  const sent = trace.messages.slice(
    Math.max(0, snapshot.world.sent - 10 * MAX_MESSAGES),
    snapshot.world.sent,
  );
  const departure = leftAtEvent ?? Number.POSITIVE_INFINITY;
  const pointed = new Set(
    [...(highlight?.messages ?? [])].filter(
      (id) => (trace.messages[id - 1]?.sentEventIndex ?? 0) < departure,
    ),
  );
  const showsRoutine =
    options.showsHeartbeats ||
    sent.filter((one) => isInStep(one, focusStep, eventIndex)).every(isRoutine);
  const viewerDrops = listViewerDrops(source, leftAtEvent);
  const slide = {
    ...source,
    options,
    focusStep,
    pointed: highlight && pointed,
    departure,
    viewerDrops,
    sent,
    showsRoutine,
  };

  // An effect is sent after its cause, so going backwards follows whole chains.
  const effects = new Set(
    trace.notables.flatMap(({ kind, eventIndex: step }) =>
      step <= eventIndex && !isRoutineKind(kind) ? step : [],
    ),
  );
  const drawn = new Map<number, Emphasis>();
  const causes: number[] = [];
  for (const message of sent.toReversed()) {
    const isCause = message.fate === 'received' && effects.has(message.endEventIndex ?? -1);
    const matters = isCause || mattersInWhatIf(message, slide);
    const emphasis = getEmphasis(message, slide, matters);
    if (emphasis === 'absent') continue;
    drawn.set(message.id, emphasis);
    effects.add(message.sentEventIndex);
    if (matters && isRoutine(message)) causes.push(message.id);
  }

  const keptStep = findSendBeforeCrash(slide, drawn);
  const timeline = {
    filter: { slot: null, showsRoutine, showsPolls: showsRoutine },
    firstStep: firstStep ?? Math.min(findFirstStep(slide, drawn), keptStep ?? eventIndex),
    keptStep,
    lastStep: eventIndex,
    messageCount: viewerDrops.length > 0 ? Math.max(MAX_MESSAGES, sent.length) : MAX_MESSAGES,
    pinned: [...pointed, ...causes, ...viewerDrops.map(({ id }) => id)],
    focusStep,
    style: getStyle(slide),
    getEmphasis(message) {
      const emphasis = drawn.get(message.id);
      if (!emphasis) return 'absent';
      return pointed.has(message.id) && emphasis !== 'evidence' ? 'pointed' : emphasis;
    },
    showsNote: (note) =>
      !isAboutPaleMessages(note, slide, drawn) && !(isPhone && startsUnlabelledRound(note, slide)),
    showsWait({ node, ending }, kind, matters) {
      if (options.timers === 'all')
        return highlight?.servers.size && !isClerk(node) ? highlight.servers.has(node) : matters;
      return options.timers === 'fired' && matters && (ending === 'expired' || kind === 'backoff');
    },
  } satisfies TimelineOptions;
  const runStart = trace.messages.find((one) => !isClerk(one.from))?.sentEventIndex;
  const stars = listRivalChoices(slide);
  const built = withStars(buildTimelineModel(source, timeline), stars);
  const arrows = options.hasAnswers ? built.arrows.map(labelAsAnswer) : built.arrows;
  const worded = { ...built, arrows, runStart };
  const plain =
    isPhone && options.isGrowing ? shortenForPhone(worded, stars, options.hasAnswers) : worded;
  // A phone needs the whole diagram for the arrows and their labels, so it gets no round titles.
  if (options.showsRounds && !isPhone) return withRounds(plain, slide);
  const model = options.showsPhases ? { ...plain, phases: getSlidePhases(slide, plain) } : plain;
  return isPhone ? { ...model, spans: model.spans.map((span) => fitSpan(span, slide)) } : model;
}

/**
 * Finds the oldest drawn message that is still in flight although its sender has crashed, and
 * returns the event at which it was sent. The timeline must reach back to that event, or the
 * crashed server would seem to send the message.
 */
function findSendBeforeCrash(
  { snapshot, sent }: TimelineSlide,
  drawn: ReadonlyMap<number, Emphasis>,
): number | undefined {
  const { world } = snapshot;
  const outlivesSender = ({ id, from }: TracedMessage): boolean =>
    findServer(world, from)?.status === 'crashed' && Boolean(findEnvelope(world, id));
  return sent.find((one) => drawn.has(one.id) && outlivesSender(one))?.sentEventIndex;
}

/**
 * Returns the phase headings and vote counts for the latest slot in the timeline. There are none if
 * the slide hides what is chosen, because a vote count would give that away.
 */
function getSlidePhases(slide: TimelineSlide, { arrows }: ArrowTimeline): ArrowTimeline['phases'] {
  const latest = arrows.findLast(
    ({ category, focus }) => focus !== 'past' && hasCategoryTrait(category, 'phaseRequest'),
  );
  const request = latest && slide.trace.messages[latest.id - 1];
  const slot = request ? getMessageSlot(request.message) : null;
  if (slot === null || !showsChosen(slide.options, slot)) return [];
  return getRoundPhases(toColumnSource(slide), slot, arrows);
}

/**
 * Whether to draw a routine message, such as a heartbeat or a resend, after the user has changed
 * the run. It is drawn if it was dropped or changed a log cell, or if it is a resend at the current
 * event.
 */
function mattersInWhatIf(one: TracedMessage, slide: TimelineSlide): boolean {
  const { eventIndex, departure, records } = slide;
  const { endEventIndex: end, sentEventIndex, message, fate, to } = one;
  if (eventIndex < departure || !isRoutine(one)) return false;
  const { routine, slots } = describeMessage(message);
  if (sentEventIndex === eventIndex) return routine === 'retry';
  if (end === null || end < departure || end > eventIndex) return false;
  if (fate !== 'received') return fate === 'dropped';
  if (!slots || isClerk(to)) return false;
  const getCell = (at: number): LogCellState =>
    getLogCell(records.snapshotAt(at) as Snapshot, to, slots[0]);
  return !isJsonEqual(getCell(end - 1), getCell(end));
}

/**
 * Removes the "leader" label from a server's row if a highlighted message needs the space. With
 * many servers, the label of a message to the next row is drawn in the same place.
 */
function fitSpan(span: TimelineSpan, { sent, pointed, snapshot }: TimelineSlide): TimelineSpan {
  const { kind, lane } = span;
  const isCrowded =
    kind === 'leading' &&
    snapshot.world.nodes.length > MAX_ROOMY_LANES &&
    sent.some(({ id, from, to }) => pointed?.has(id) && from === lane && to === lane + 1);
  return isCrowded ? { ...span, label: '' } : span;
}

/**
 * Returns the role labels for each server's row in the timeline. They are shown in runs with a
 * reconfiguration, where the point is which servers are acceptors.
 */
function getLaneRoles({ snapshot, scenario }: TimelineSource): TimelineStyle['laneRoles'] {
  const context = { labels: getProtocolLabels(snapshot.protocol), settings: scenario.cluster };
  return Object.fromEntries(
    snapshot.world.nodes.map(({ address }) => [
      address,
      formatLogRoles(getLogRow(snapshot, address, context).roles),
    ]),
  );
}

function getStyle(slide: TimelineSlide): Partial<TimelineStyle> {
  const { options, snapshot } = slide;
  const { point, timers, introducedParts, showsPiggyback, namesSlots } = options;
  const isBesideLog = options.diagrams.includes('log');
  const { first } = getProtocolLabels(snapshot.protocol);
  const hasSlots = options.outline.slotCount > 1 || getHighestSlot(snapshot) > first;
  const piggyback = point && !namesSlots ? 'replaces slot' : 'shown';
  const stores = point?.flatMap((one) => ('part' in one && one.part === 'store' ? one.server : []));
  const pointedChoices = point?.flatMap((one) => ('chosen' in one ? one.chosen : []));
  return {
    idleClients: snapshot.world.clerks
      .map(({ address }) => address)
      .filter((id) => isIdleClient(id, slide)),
    laneRoles: options.outline.reconfigures ? getLaneRoles(slide) : {},
    shortensDrops: true,
    // The banner reports violations, and the badge names bugs.
    markers: 'network',
    namesCutOffServers: true,
    hasFootnote: false,
    slotNaming: namesSlots ? 'always' : hasSlots ? 'once' : 'never',
    abbreviatesSlots: false,
    labels: showsPiggyback ? 'normal' : 'full if pinned',
    piggyback: showsPiggyback ? piggyback : 'hidden',
    showsRequestIds: options.showsRequestIds,
    timers: timers === 'fired' ? 'brief' : timers === 'all' ? 'all strong' : 'normal',
    isBesideLog,
    ...(isBesideLog && { noteKinds: NOTES_BESIDE_LOG }),
    ...(!options.showsNotes && { noteKinds: ESSENTIAL_NOTES }),
    notesMissedHeartbeats: timers !== 'none',
    hiddenSlots: [...options.hiddenMessages, ...options.paleMessages].flatMap(({ seq, ...rest }) =>
      seq !== undefined && Object.keys(rest).length === 0 ? seq : [],
    ),
    chosenSlots:
      isBesideLog && pointedChoices
        ? pointedChoices.filter((slot) => showsChosen(options, slot))
        : options.chosenSlots,
    notesDone: introducedParts.includes('done') || introducedParts.includes('heard'),
    notesMin: introducedParts.includes('min'),
    applyingServer: stores?.length === 1 ? (stores[0] ?? null) : null,
  };
}

/**
 * Returns the first event that a slide's timeline shows. Beside the log, it reaches back only one
 * round before the emphasized messages, because the log already shows the results of earlier
 * rounds.
 */
function findFirstStep(slide: TimelineSlide, drawn: ReadonlyMap<number, Emphasis>): number {
  const { options, sent, focusStep, eventIndex, departure } = slide;
  const isScripted = !Number.isFinite(departure);
  if (options.isGrowing && isScripted) return 0;
  const messages = sent.filter(({ id }) => drawn.has(id));
  const findSend = (matches: (one: TracedMessage) => boolean): number =>
    messages.find(matches)?.sentEventIndex ?? eventIndex;
  const firstStrong = findSend(({ id }) => drawn.get(id) === 'strong');
  const stepStart = Math.min(
    ...slide.viewerDrops.map(({ sentEventIndex }) => sentEventIndex),
    focusStep,
    firstStrong,
    findSend((one) => isInStep(one, focusStep, eventIndex)),
  );
  if (isScripted && !options.showsPast) return stepStart;
  if (!isScripted || !options.diagrams.includes('log')) {
    const past = messages.filter(({ sentEventIndex }) => sentEventIndex < focusStep);
    return Math.min(stepStart, past.at(-MAX_PAST_MESSAGES)?.sentEventIndex ?? 0);
  }
  // A reply may follow a poll, from which no message leads back to its round.
  const previous = messages.findLast(
    (one) => !isClerk(one.to) && one.sentEventIndex < Math.max(focusStep, firstStrong),
  );
  const roundStart = messages.reduceRight(
    (start, one) => (one.endEventIndex === start ? one.sentEventIndex : start),
    previous?.sentEventIndex ?? 0,
  );
  // A run's first slide also covers the events that set the scene, which need not be shown.
  return focusStep === 0 ? roundStart : Math.min(roundStart, stepStart);
}

/**
 * Whether a client has no messages to show on the slide, because it sends nothing in the whole run
 * or because the slide hides all requests and replies.
 */
function isIdleClient(id: number, { options, sent }: TimelineSlide): boolean {
  return (
    hidesCalls(options) ||
    !(options.outline.clients.includes(id) || sent.some(({ from }) => from === id))
  );
}

/**
 * Whether a timeline annotation belongs only to de-emphasized messages, and so can be left out
 * beside the log. An example is "proposes" at the start of a Paxos round whose arrows have no
 * labels.
 */
function isAboutPaleMessages(
  { at, importance }: TimelineNote,
  { sent, options }: TimelineSlide,
  drawn: ReadonlyMap<number, Emphasis>,
): boolean {
  if (importance !== 'normal' || !options.diagrams.includes('log')) return false;
  const messages = sent.filter((one) => isInStep(one, at.step, at.step));
  return messages.length > 0 && messages.every(({ id }) => drawn.get(id) !== 'strong');
}

/**
 * Whether a timeline annotation is the "proposes" at the start of a Paxos round whose prepare
 * labels the slide hides. On a phone such an annotation is hidden too, because it may cover arrows.
 */
function startsUnlabelledRound(
  { at, kinds }: TimelineNote,
  { sent, options }: TimelineSlide,
): boolean {
  const patterns = options.paleMessages.filter(({ kind }) => kind === 'prepare');
  const messages = sent.filter(({ sentEventIndex }) => sentEventIndex === at.step);
  return (
    kinds.includes('proposal') &&
    messages.length > 0 &&
    messages.every((one) => patterns.some((pattern) => matchesMessage(one, pattern)))
  );
}
