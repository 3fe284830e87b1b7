import { group } from 'd3-array';
import { getMainViolationPerStep } from '../../check/mainViolation';
import { describeMessage, getPayloadFields, withMessageAsRead } from '../../cluster/presenters';
import { formatBallot } from '../../paxos/ballot';
import { renderPhrase } from '../../paxos/phrase';
import type { VocabularyName } from '../../paxos/vocabulary';
import { isClerk } from '../../protocol-api/clerkCalls';
import { VIOLATION_TITLES } from '../../protocol-api/properties/property';
import type { Scenario } from '../../scenario/format';
import type { Snapshot } from '../../scenario/run';
import type { BranchRecords } from '../../session/indexes/branchRecords';
import {
  getMessageFateAt,
  type RunTrace,
  type TracedMessage,
  type TraceMark,
} from '../../session/indexes/runTrace';
import { describeBugChange } from '../../session/narration/bugLabels';
import { getMessageAccessibleName } from '../../session/narration/messageLabels';
import { getProtocolLabels } from '../../session/narration/protocolLabels';
import { summarizeViolation } from '../../session/narration/violationSummaries';
import { getHighestSlot } from '../../session/queries/logCells';
import { getPropertyStatement } from '../../session/queries/safety';
import { type Address, CLERK_ADDRESS_BASE, formatAddress } from '../../sim/address';
import { microsToMs } from '../../sim/time';
import type {
  Label,
  Moment,
  TimelineArrow,
  TimelineMarker,
  TimelineModel,
  TimelineNote,
} from '../../ui/diagrams/timeline/model';
import { createLabel, getMessageLabel, type LabelContext } from './labelParts';
import { describeStateChanges } from './stateChanges';
import { describeNetworkChange, getSpans } from './timelineSpans';
import { getWaits, type WaitFilter } from './timelineWaits';
import {
  type EventWindow,
  getVisibleEvents,
  matchesFilter,
  type TimelineFilter,
} from './visibleEvents';

/** One branch of a run, up to a cursor. */
export interface TimelineSource {
  readonly scenario: Scenario;
  readonly trace: RunTrace;
  readonly records: BranchRecords;
  readonly eventIndex: number;
  readonly snapshot: Snapshot;
  readonly vocabulary: VocabularyName;
}

interface TimelineOptions extends EventWindow {
  readonly filter: TimelineFilter;
  /** Messages to draw whatever the filter says. */
  readonly pinned?: Iterable<number>;
  readonly topics?: LabelContext['topics'];
  readonly showsWait?: WaitFilter;
  /** Names the instance even if the run has had only one so far. */
  readonly namesSlots?: boolean;
  /** Leaves out the notes on what a log beside the timeline shows. */
  readonly isBesideLog?: boolean;
  /** Leaves out the notes of this kind. */
  readonly omittedMark?: TraceMark['kind'];
  /** Leaves out messages that would only distract. */
  isOmitted?(message: TracedMessage): boolean;
}

/** Describing an event's changes may replay it, so it is done only for this many. */
const MAX_DESCRIBED_STEPS = 200;
const MAX_NETWORK_CHANGES = 30;
/** Further clients share one lane. */
const MAX_CLIENT_LANES = 3;
const SHARED_CLIENT_LANE = CLERK_ADDRESS_BASE;
const MAX_OLD_IN_FLIGHT = 12;

const FATES: Readonly<Record<TracedMessage['fate'], { name: string; drop?: string }>> = {
  underWay: { name: '' },
  received: { name: ', received' },
  dropped: { name: ', dropped', drop: 'dropped' },
  lost: { name: ', lost', drop: 'dropped' },
  cut: { name: ', lost at a cut link', drop: 'link cut' },
  deaf: { name: ', lost: the receiver is deaf', drop: 'deaf' },
  crashed: { name: ', lost: the receiver was down', drop: 'receiver down' },
};

export function buildTimelineModel(
  source: TimelineSource,
  options: TimelineOptions,
): TimelineModel {
  const { scenario, trace, records, eventIndex, snapshot, vocabulary } = source;
  const { filter, lastStep, topics } = options;
  const visible = getVisibleEvents(trace, records.eventAt, filter, options);
  const { firstStep, marks } = visible;
  const terms = getProtocolLabels(snapshot.protocol, vocabulary);
  const getMoment = (step: number): Moment => ({
    step,
    time: microsToMs(records.eventAt(step)?.at ?? 0),
  });

  const inFlight = lastStep === eventIndex ? snapshot.world.wires.slice(-MAX_OLD_IN_FLIGHT) : [];
  const lookUp = (id: number) => trace.messages[id - 1] ?? [];
  const messages = [
    ...new Set([
      ...visible.messages,
      ...inFlight.flatMap(({ id }) => lookUp(id)).filter((one) => matchesFilter(one, filter)),
      ...[...(options.pinned ?? [])].flatMap(lookUp),
    ]),
  ]
    .filter((one) => one.sentEventIndex <= lastStep && (one.endEventIndex ?? Infinity) >= firstStep)
    .filter((one) => !options.isOmitted?.(one))
    .sort((a, b) => a.id - b.id);
  const namesSlots = getHighestSlot(snapshot) > 0 || options.namesSlots === true;
  const context = { scenario, terms, topics, namesSlots };

  const clients = snapshot.world.clerks.map(({ address }) => address);
  const sharesLane = clients.length > MAX_CLIENT_LANES;
  const laneOf = (address: Address) =>
    sharesLane && isClerk(address) ? SHARED_CLIENT_LANE : address;
  /** Messages of which the receiver reads less than the sender meant. */
  const reduced = new Set<number>();
  const arrows = messages.map((message): TimelineArrow => {
    const read = withMessageAsRead(message, snapshot.world);
    if (read !== message) reduced.add(message.id);
    const arrow = createArrow(read, source, context);
    const client = sharesLane ? [message.from, message.to].find(isClerk) : undefined;
    const label = client ? [{ text: `${formatAddress(client)}:` }, ...arrow.label] : arrow.label;
    return { ...arrow, label, from: laneOf(message.from), to: laneOf(message.to) };
  });

  const isInWindow = (step: number) => step >= firstStep && step <= lastStep;
  const steps = [
    ...new Set([
      ...arrows.flatMap(({ sent, end }) => [sent.step, end.step]),
      ...marks.map((mark) => mark.eventIndex),
    ]),
  ]
    .filter((step) => Number.isInteger(step) && isInWindow(step))
    .sort((a, b) => a - b);
  const start = {
    at: { ...getMoment(firstStep), step: firstStep - 1 },
    world: (records.snapshotAt(Math.max(0, firstStep - 1)) ?? snapshot).world,
  };
  const described = steps.length <= MAX_DESCRIBED_STEPS && !options.isBesideLog ? steps : [];
  const waits = getWaits(
    source,
    { firstStep, lastStep, slot: filter.slot, arrows, showsWait: options.showsWait },
    getMoment,
  ).filter(({ lane }) => laneOf(lane) === lane);
  // A bar that runs out already says why the server acts.
  const expiries = new Set(
    waits.flatMap(({ status, to }) => (status === 'expired' ? to.step : [])),
  );
  const noted = marks.filter(
    ({ kind, eventIndex: step }) =>
      kind !== options.omittedMark && (kind === 'lead' || !expiries.has(step)),
  );
  const explicit = arrows.filter(({ id }) => !reduced.has(id));
  const notes = getNotes(described, explicit, noted, records, context, filter.slot, getMoment);
  const networkSteps = trace.networkChanges.filter(isInWindow).slice(-MAX_NETWORK_CHANGES);
  const networkChanges = networkSteps.map((step) => ({
    at: getMoment(step),
    world: (records.snapshotAt(step) ?? snapshot).world,
  }));
  const markers: TimelineMarker[] = [
    ...getSafetyMarkers(source, getMoment).filter(({ at }) => isInWindow(at.step)),
    ...networkSteps.map((step) => ({
      kind: 'network' as const,
      at: getMoment(step),
      label: describeNetworkChange(records.eventAt(step)),
    })),
  ];
  if (arrows.some(({ status }) => status === 'pending')) {
    const at = { step: eventIndex + 0.75, time: microsToMs(snapshot.world.now), label: '' };
    markers.push({ kind: 'cursor', at, label: 'in flight' });
  }
  const hasHidden =
    visible.hasHidden || [...visible.messages].some((one) => options.isOmitted?.(one));
  const hiddenNote = hasHidden ? 'some messages hidden' : '';
  return {
    lanes: [
      ...(sharesLane
        ? [{ id: SHARED_CLIENT_LANE, name: 'Clients', isClient: true }]
        : clients.map((id) => ({ id, name: formatAddress(id), isClient: true }))),
      ...snapshot.world.nodes.map(({ address }) => ({ id: address, name: formatAddress(address) })),
    ],
    arrows,
    notes: notes.filter(({ lane }) => laneOf(lane) === lane),
    spans: getSpans(start, marks, networkChanges, getMoment),
    waits,
    markers,
    firstStep,
    isBrief: topics === undefined || options.isBesideLog === true,
    currentStep: steps.at(-1) ?? lastStep,
    footnote: visible.isSampled ? 'only a sample of the messages' : hiddenNote,
  };
}

function createArrow(
  traced: TracedMessage,
  { eventIndex, snapshot, vocabulary }: TimelineSource,
  context: LabelContext,
): TimelineArrow {
  const { id, from, to, message, sentEventIndex, endEventIndex } = traced;
  const fate = getMessageFateAt(traced, eventIndex) ?? 'underWay';
  const { category, slots, name: plainName } = describeMessage(message);
  const name = renderPhrase(getMessageAccessibleName(traced), vocabulary) + FATES[fate].name;
  const fields = getPayloadFields(message, context.terms, slots?.[0] ?? 0);
  const sent = { step: sentEventIndex, time: microsToMs(traced.sentAt) };
  const due = microsToMs(Math.max(traced.dueAt, fate === 'underWay' ? snapshot.world.now : 0));
  // Messages in flight, and those lost as they are sent, end at no event. They get steps of their
  // own, in the order of their ids.
  const fraction = 1 - 1 / (id + 1);
  const end =
    fate === 'underWay'
      ? { step: eventIndex + 1 + fraction, time: due, label: '' }
      : endEventIndex === null || endEventIndex === sentEventIndex
        ? { step: sentEventIndex + fraction / 2, time: due, label: '' }
        : { step: endEventIndex, time: microsToMs(traced.endedAt ?? 0) };
  const { drop } = FATES[fate];
  return {
    id,
    from,
    to,
    sent,
    end,
    status: fate === 'underWay' ? 'pending' : drop ? 'dropped' : 'delivered',
    category,
    label: getMessageLabel(message, context, from),
    ...(drop && { dropLabel: fate === 'crashed' ? `${formatAddress(to)} is down` : drop }),
    name,
    tooltip: [
      name.replace(/^p[12][ab]\b/, plainName),
      ...fields.map((field) => field.join(': ')),
      ...(fate === 'underWay' ? ['Click to drop it.'] : []),
    ].join('\n'),
  };
}

/** The marks that are not evident from a change of state. */
function describeMark({ kind, ballot }: TraceMark): Label[] {
  const labels: Partial<Record<TraceMark['kind'], Label>> = {
    crash: createLabel(['crashed'], 'fault'),
    restart: createLabel(['restarted'], 'strong'),
    pause: createLabel(['paused'], 'fault'),
    resume: createLabel(['resumed'], 'strong'),
    retry: createLabel(['tries again']),
    poll: createLabel(['polls Status']),
    missedHeartbeat: createLabel(['no heartbeat'], 'fault'),
    droppedRequest: createLabel(['not the leader: drops it']),
    lead: createLabel(['leader', formatBallot(ballot ?? null)], 'strong'),
    stepDown: createLabel(['preempted'], 'fault'),
  };
  return labels[kind] ? [labels[kind]] : [];
}

function getNotes(
  describedSteps: readonly number[],
  arrows: readonly TimelineArrow[],
  marks: readonly TraceMark[],
  records: BranchRecords,
  context: LabelContext,
  onlySlot: number | null,
  getMoment: (step: number) => Moment,
): TimelineNote[] {
  const notes = new Map<string, TimelineNote>();
  function add(lane: Address, step: number, lines: readonly Label[], isCrash = false): void {
    const key = `${lane} ${step}`;
    const all = [...(notes.get(key)?.lines ?? []), ...lines];
    if (lines.length > 0) notes.set(key, { lane, at: getMoment(step), lines: all, isCrash });
  }
  for (const mark of marks.slice(-MAX_DESCRIBED_STEPS))
    add(mark.server, mark.eventIndex, describeMark(mark), mark.kind === 'crash');
  const sentByStep = group(arrows, ({ sent }) => sent.step);
  const endedByStep = new Map(arrows.map((arrow) => [arrow.end.step, arrow]));
  for (const step of describedSteps) {
    const before = records.snapshotAt(step - 1);
    const after = records.snapshotAt(step);
    const [event, outcome] = [records.eventAt(step), records.recordAt(step)];
    const server = outcome?.node ?? null;
    if (!before || !after || !event || !outcome || server === null || isClerk(server)) continue;
    if (event.type === 'restart' || event.type === 'crash') continue;
    const sent = sentByStep.get(step)?.map(({ category }) => category) ?? [];
    const received = endedByStep.get(step);
    const serverStep = { server, event, outcome, before, after, sent, received };
    add(server, step, describeStateChanges(serverStep, context, onlySlot));
  }
  return [...notes.values()].sort((a, b) => a.at.step - b.at.step);
}

/** Where bugs were switched on or off, and where a rule was broken or safety violated. */
function getSafetyMarkers(
  { trace, snapshot, vocabulary }: TimelineSource,
  getMoment: (step: number) => Moment,
): TimelineMarker[] {
  const violations = getMainViolationPerStep(snapshot.violations).map(
    (main): TimelineMarker => ({
      kind: main.kind === 'outcome' ? 'violation' : 'rule',
      at: getMoment(main.step),
      label: `⚠ ${VIOLATION_TITLES[main.kind].toLowerCase()}`,
      detail: renderPhrase(summarizeViolation(main), vocabulary),
      tooltip: snapshot.violations
        .filter(({ step }) => step === main.step)
        .map(
          ({ property }) =>
            `${property}: ${renderPhrase(getPropertyStatement(property), vocabulary)}`,
        )
        .join('\n'),
    }),
  );
  const toggles = trace.rules.map(({ eventIndex, broken }, i) => ({
    kind: 'bug' as const,
    at: getMoment(eventIndex),
    label: broken.length > 0 ? 'bug on' : 'bugs off',
    tooltip: renderPhrase(
      describeBugChange(snapshot.protocol, trace.rules[i - 1]?.broken ?? [], broken),
      vocabulary,
    ),
  }));
  return [...violations, ...toggles];
}
