import { type Address, formatAddress } from '#simulator/address';
import { hasTrait } from '#simulator/eventTraits';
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

/**
 * A vector clock. For each node, it counts that node's events that causally precede the event that
 * has this clock.
 */
type VectorClock = ReadonlyMap<Address, number>;

/**
 * Exports a run as a ShiViz log, which has each event of a server or clerk with its vector clock.
 * The first line is ShiViz's parser expression. The second line is the delimiter between runs, and
 * is empty. Events that concern only the network have no host and are omitted.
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
 * Writes a start event for every node, so that ShiViz shows all nodes. Messages that were sent
 * before the run's first event get the clock of their sender's start event. Returns false if the
 * buffer is full.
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

/**
 * Returns the node to which ShiViz attributes a step, or null if the step concerns only the
 * network. Crashing, pausing and resuming count as events of the affected node.
 */
function hostOf({ event, outcome }: StepWithBefore): Address | null {
  return outcome.node ?? (hasTrait(event, 'server') ? event.node : null);
}

/** Returns the id of the message that was received in this step, or null if none was. */
function causeOf({ outcome }: StepWithBefore): number | null {
  return outcome.ended?.how === 'received' ? outcome.ended.wire.id : null;
}

function entry(text: string, address: Address, clock: VectorClock): string {
  const names = [...clock].map(([node, count]) => [formatAddress(node), count]);
  return `${text}\n${formatAddress(address)} ${JSON.stringify(Object.fromEntries(names))}\n`;
}

interface Clocks {
  tick(node: Address, cause: number | null): VectorClock;
  /** Attaches the sender's current vector clock to the message with the id `envelope`. */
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

  /**
   * Attaches a vector clock to each message that the step put in flight. A duplicate that the user
   * created gets the original message's clock, because the sender did not act again.
   */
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
