import type { ClusterMessage, ClusterWorld } from '#protocols/api/world';
import { type Address, formatAddress } from '#simulator/address';
import type { Micros } from '#simulator/time';
import type { Envelope } from '#simulator/world';
import { createBoundedBuffer, type ExportResult, MAX_EXPORT_BYTES } from './boundedBuffer.ts';
import { formatMessageLabel, formatStepTitle } from './labels.ts';
import { iterateSteps, type RecordedRun, type StepWithBefore } from './recordedRun.ts';
import { toSingleLine, truncateWithDigest } from './truncate.ts';

/**
 * One entry of Chrome's Trace Event Format. `ts` and `dur` are in microseconds, like the
 * simulator's virtual time.
 */
export interface ChromeTraceEvent {
  readonly name: string;
  readonly ph: 'X' | 'M' | 'b' | 'e' | 's' | 'f' | 'i';
  readonly pid: number;
  readonly tid?: number;
  readonly ts?: Micros;
  readonly dur?: Micros;
  readonly cat?: string;
  readonly id?: number;
  /**
   * The Trace Event Format's "binding point". `'e'` attaches the end of a flow (an arrow) to the
   * slice that encloses it.
   */
  readonly bp?: 'e';
  /**
   * The scope of an instant event in the Trace Event Format. `'p'` makes the event apply to the
   * whole process rather than one thread.
   */
  readonly s?: 'p';
  readonly args?: object;
}

const PID = 1;
/**
 * The duration given to each simulation step in a Chrome trace, in microseconds. Steps take no
 * virtual time, but a slice needs a duration for arrows to attach to it.
 */
const STEP_DURATION_US = 1;

const HEADER_RESERVE_BYTES = 2_000;

/**
 * Exports a run for Perfetto and chrome://tracing. Each server or clerk is a thread, with a slice
 * for each step and for each period down or paused. A message is an async event, plus a flow from
 * the sending slice to the receiving one.
 */
export function writeChromeTrace(
  run: RecordedRun,
  maxBytes: number = MAX_EXPORT_BYTES,
): ExportResult {
  const buffer = createBoundedBuffer(maxBytes - HEADER_RESERVE_BYTES);
  const of = run.steps.length;
  let writtenCount = 0;
  let last = run.initial.world;
  const add = (events: readonly ChromeTraceEvent[]) =>
    events.length === 0 ||
    buffer.add(events.map((event) => `${JSON.stringify(event)},\n`).join(''));
  const tracer = createTracer(run.initial.world);
  if (!add(threadsOf(run.initial.world))) return { text: '', told: writtenCount, of };
  for (const step of iterateSteps(run)) {
    if (!add(tracer.eventsOf(step))) break;
    tracer.note(step);
    last = step.after.world;
    writtenCount++;
  }
  for (const events of tracer.openAt(last)) if (!add(events)) break;
  return { text: frame(run, buffer.text(), writtenCount, of), told: writtenCount, of };
}

function frame(
  { scenario }: RecordedRun,
  events: string,
  writtenCount: number,
  of: number,
): string {
  const { title, cluster } = scenario;
  const otherData = {
    source: 'Paxoscope',
    title,
    protocol: cluster.protocol,
    told: writtenCount,
    of,
  };
  const list = events.replace(/,\n$/, '\n');
  return `{"displayTimeUnit":"ms","otherData":${JSON.stringify(otherData)},"traceEvents":[\n${list}]}\n`;
}

function threadsOf({ nodes, clerks }: ClusterWorld): ChromeTraceEvent[] {
  const named = (name: string, args: object, tid = 0): ChromeTraceEvent => {
    return { name, ph: 'M', pid: PID, tid, args };
  };
  const threads = [...nodes, ...clerks].flatMap(({ address }) => [
    named('thread_name', { name: formatAddress(address) }, address),
    named('thread_sort_index', { sort_index: address }, address),
    slice(address, 'start', 0, STEP_DURATION_US),
  ]);
  return [named('process_name', { name: 'Cluster' }), ...threads];
}

/**
 * The ids of the messages whose sending step was written as a slice, so that an arrow can start
 * there. A duplicate that the user created has no such slice.
 */
type InFlightIds = ReadonlySet<number>;

function createTracer({ wires: envelopes }: ClusterWorld) {
  const inFlight = new Set<number>(envelopes.map(({ id }) => id));
  /**
   * The nodes that are currently crashed or paused, each with the name of that state and the time
   * at which it began.
   */
  const away = new Map<Address, { readonly name: string; readonly since: Micros }>();

  function eventsOf(step: StepWithBefore): ChromeTraceEvent[] {
    const { ended } = step.outcome;
    const life = ended ? messageEvents(ended.wire, step.event.at, ended.how, inFlight) : [];
    return [...downtimeSlice(step), ...sliceOf(step), ...lossesOf(step), ...life];
  }

  /**
   * Updates the messages in flight and the crashed or paused nodes after a step has been written.
   */
  function note({ event, outcome }: StepWithBefore): void {
    if (outcome.node !== null)
      for (const { wire: envelope, fate } of outcome.posted)
        if (fate === 'underWay') inFlight.add(envelope.id);
    if (endsDowntime(event)) away.delete(event.node);
    if (event.type === 'crash') away.set(event.node, { name: 'crashed', since: event.at });
    if (event.type === 'pause') away.set(event.node, { name: 'paused', since: event.at });
  }

  /**
   * Returns the slice for the period in which a node was crashed or paused, if this step ends that
   * period. A crash can also end a pause.
   */
  function downtimeSlice({ event }: StepWithBefore): ChromeTraceEvent[] {
    const gone = endsDowntime(event) && away.get(event.node);
    return gone ? [slice(event.node, gone.name, gone.since, event.at - gone.since)] : [];
  }

  /**
   * Returns the trace events for everything that is still unfinished at the end of the run: the
   * messages in flight or held, and the nodes that are crashed or paused.
   */
  function openAt({ now, wires: open, held }: ClusterWorld): ChromeTraceEvent[][] {
    const slices = [...away].map(([node, { name, since }]) => [
      slice(node, name, since, now - since),
    ]);
    const lives = [...open, ...held].map((envelope) => asyncPair(envelope, now, 'underWay'));
    return [...slices, ...lives];
  }

  return { eventsOf, note, openAt };
}

type Ends = Extract<StepWithBefore['event'], { type: 'restart' | 'resume' | 'crash' }>;

function endsDowntime(event: StepWithBefore['event']): event is Ends {
  return event.type === 'restart' || event.type === 'resume' || event.type === 'crash';
}

function sliceOf(step: StepWithBefore): ChromeTraceEvent[] {
  const { event, outcome } = step;
  const name = toSingleLine(formatStepTitle(step));
  if (outcome.node === null) {
    if (outcome.ended || event.type === 'wait') return [];
    return [{ name, ph: 'i', pid: PID, tid: 0, ts: event.at, s: 'p' }];
  }
  const rules = outcome.explanations.map(({ rule }) => rule);
  return [{ ...slice(outcome.node, name, event.at, STEP_DURATION_US), args: { rules } }];
}

function slice(tid: Address, name: string, ts: Micros, dur: Micros): ChromeTraceEvent {
  return { name, ph: 'X', pid: PID, tid, ts, dur };
}

function lossesOf({ event, outcome }: StepWithBefore): ChromeTraceEvent[] {
  return outcome.posted.flatMap(({ wire: envelope, fate }) =>
    fate === 'underWay' ? [] : asyncPair(envelope, event.at, fate),
  );
}

type ClusterEnvelope = Envelope<ClusterMessage>;

/**
 * Returns the trace events for a message that has just been received or lost. They are all written
 * at that point, so that a truncated file never has a begin event without its end.
 */
function messageEvents(
  envelope: ClusterEnvelope,
  at: Micros,
  how: string,
  inFlight: InFlightIds,
): ChromeTraceEvent[] {
  const pair = asyncPair(envelope, at, how);
  if (how !== 'received' || !inFlight.has(envelope.id)) return pair;
  const flow = { name: 'message', cat: 'flow', pid: PID, id: envelope.id } as const;
  return [
    ...pair,
    { ...flow, ph: 's', tid: envelope.from, ts: envelope.sentAt },
    { ...flow, ph: 'f', bp: 'e', tid: envelope.to, ts: at },
  ];
}

function asyncPair(envelope: ClusterEnvelope, at: Micros, fate: string): ChromeTraceEvent[] {
  const { id, from, to, message, sentAt } = envelope;
  const value = 'value' in message ? { value: truncateWithDigest(message.value) } : {};
  const both = {
    name: toSingleLine(formatMessageLabel(message)),
    cat: 'message',
    pid: PID,
    tid: from,
    id,
  } as const;
  return [
    {
      ...both,
      ph: 'b',
      ts: sentAt,
      args: { from: formatAddress(from), to: formatAddress(to), ...value },
    },
    { ...both, ph: 'e', ts: at, args: { fate } },
  ];
}
