import type { ClusterMessage } from '#protocols/api/world';
import { formatMessageSlots, getMessageBallot } from '#protocols/registry/messages';
import { formatBallot } from '#protocols/shared/ballot';
import { formatAddress } from '#simulator/address';
import { microsToMs } from '#simulator/time';
import type { Envelope } from '#simulator/world';
import type { Run } from '../run.ts';
import type { Deviation } from '../sharing/deviations.ts';
import { type ReplayedEvent, replayRunPath } from '../sharing/replay.ts';

/** Names each fault for a puzzle's author, as in "drop accept 1.S1 of instance 0 from S1 to S2, due at 30 ms". */
export function describeFaults(run: Run, faults: readonly Deviation[]): readonly string[] {
  const length = (faults.at(-1)?.eventIndex ?? -1) + 1;
  const steps = [...replayRunPath(run, { deviations: faults, length })];
  return faults.map(({ eventIndex }) => {
    const step = steps[eventIndex] as ReplayedEvent;
    return step.event.type === 'crash'
      ? `crash ${formatAddress(step.event.node)} ${describeMoment(step, steps[eventIndex - 1])}`
      : describeDrop(findEnvelope(step) as Envelope<ClusterMessage>);
  });
}

const findEnvelope = ({ before, event }: ReplayedEvent): Envelope<ClusterMessage> | undefined =>
  before.world.wires.find(({ id }) => 'wire' in event && id === event.wire);

function describeMessage({ message, from, to }: Envelope<ClusterMessage>): string {
  const ballot = getMessageBallot(message);
  const slots = formatMessageSlots(message);
  const route = `from ${formatAddress(from)} to ${formatAddress(to)}`;
  return [message.kind, ballot && formatBallot(ballot), slots && `of ${slots}`, route]
    .filter(Boolean)
    .join(' ');
}

const describeDrop = (envelope: Envelope<ClusterMessage>): string =>
  `drop ${describeMessage(envelope)}, due at ${microsToMs(envelope.at)} ms`;

function describeMoment({ event }: ReplayedEvent, previous: ReplayedEvent | undefined): string {
  if (!previous) return 'at the start';
  const time = `at ${microsToMs(event.at)} ms`;
  const arrived = previous.event.type === 'deliver' && findEnvelope(previous);
  return arrived ? `${time}, after ${describeMessage(arrived)}` : time;
}
