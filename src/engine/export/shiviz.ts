import { type Address, formatAddress } from '#simulator/address';
import {
  type BoundedBuffer,
  createBoundedBuffer,
  type ExportResult,
  MAX_EXPORT_BYTES,
} from './boundedBuffer.ts';
import { formatStepTime } from './eventLog.ts';
import {
  iterateSteps,
  type RecordedRun,
  type StepDescriber,
  type StepWithBefore,
} from './recordedRun.ts';
import { toSingleLine } from './truncate.ts';

/** ShiViz's parser expression: an event on one line, its host and vector clock on the next. */
const PARSER = '(?<event>.*)\\n(?<host>\\S*) (?<clock>{.*})';

/** For each node, the number of its events that causally precede the owner's latest event. */
type VectorClock = ReadonlyMap<Address, number>;

/**
 * Exports each event of a server or clerk with its vector clock. The first line is the parser
 * expression; the second, the delimiter between runs, is empty. Network-only events have no host
 * and are omitted.
 */
export function writeShiViz(
  run: RecordedRun,
  describe: StepDescriber,
  maxBytes: number = MAX_EXPORT_BYTES,
): ExportResult {
  const buffer = createBoundedBuffer(maxBytes);
  const clocks = createClocks();
  const of = run.steps.length;
  if (!buffer.add(`${PARSER}\n\n`) || !begin(run, buffer, clocks)) return { text: '', told: 0, of };
  let writtenCount = 0;
  for (const step of iterateSteps(run)) {
    const host = hostOf(step);
    if (host !== null) {
      const clock = clocks.tick(host, causeOf(step));
      const text = `${formatStepTime(step)} ms: ${toSingleLine(describe(step))}`;
      if (!buffer.add(entry(text, host, clock))) break;
    }
    clocks.send(step, host);
    writtenCount++;
  }
  return { text: buffer.text(), told: writtenCount, of };
}

/**
 * Writes a start event for every node, so that all appear. Some send messages before the first
 * event.
 */
function begin({ initial }: RecordedRun, buffer: BoundedBuffer, clocks: Clocks): boolean {
  const { nodes, clerks, wires: envelopes } = initial.world;
  const all = [...nodes, ...clerks].every(({ address }) => {
    const clock = clocks.tick(address, null);
    return buffer.add(entry(`0.000 ms: ${formatAddress(address)} starts`, address, clock));
  });
  for (const { id, from } of envelopes) clocks.carry(id, from);
  return all;
}

/** Crashes and pauses also count as events of their node. */
function hostOf({ event, outcome }: StepWithBefore): Address | null {
  if (outcome.node !== null) return outcome.node;
  return event.type === 'crash' || event.type === 'pause' || event.type === 'resume'
    ? event.node
    : null;
}

/** Id of the message that triggered the step. */
function causeOf({ outcome }: StepWithBefore): number | null {
  return outcome.ended?.how === 'received' ? outcome.ended.wire.id : null;
}

function entry(text: string, address: Address, clock: VectorClock): string {
  const names = [...clock].map(([node, count]) => [formatAddress(node), count]);
  return `${text}\n${formatAddress(address)} ${JSON.stringify(Object.fromEntries(names))}\n`;
}

interface Clocks {
  tick(node: Address, cause: number | null): VectorClock;
  /** A message carries the clock of the event that sent it. */
  carry(envelope: number, from: Address): void;
  send(step: StepWithBefore, host: Address | null): void;
}

function createClocks(): Clocks {
  const present = new Map<Address, VectorClock>();
  const carried = new Map<number, VectorClock>();

  function tick(node: Address, cause: number | null): VectorClock {
    const clock = new Map(present.get(node));
    if (cause !== null) {
      for (const [other, count] of carried.get(cause) ?? [])
        clock.set(other, Math.max(count, clock.get(other) ?? 0));
      carried.delete(cause);
    }
    clock.set(node, (present.get(node)?.get(node) ?? 0) + 1);
    present.set(node, clock);
    return clock;
  }

  function carry(envelope: number, from: Address): void {
    carried.set(envelope, present.get(from) ?? new Map());
  }

  /** A manual duplicate carries the clock of the original, since its sender did nothing. */
  function send({ event, outcome }: StepWithBefore, host: Address | null): void {
    const original = event.type === 'duplicate' ? carried.get(event.wire) : undefined;
    for (const { wire: envelope, fate } of outcome.posted) {
      if (fate !== 'underWay') continue;
      if (host === null && original) carried.set(envelope.id, original);
      else carry(envelope.id, envelope.from);
    }
  }

  return { tick, carry, send };
}
