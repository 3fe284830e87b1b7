import { describeMessage, withMessageAsRead } from '../../cluster/presenters';
import { formatServers } from '../../paxos/ruleText';
import { isClerk } from '../../protocol-api/clerkCalls';
import type { ClusterEvent } from '../../protocol-api/world';
import type { Snapshot } from '../../scenario/run';
import { formatAddress } from '../../sim/address';
import { findEnvelope } from '../../sim/world';

/**
 * Completes “What if …” for a user action: "the accept from S1 to S3 is lost". Null for a timer.
 */
export function describeWhatIfEvent(event: ClusterEvent, { world }: Snapshot): string | null {
  switch (event.type) {
    case 'drop':
      return `${messageIn(world, event.wire)} is lost`;
    case 'hold':
      return `${messageIn(world, event.wire)} is delayed`;
    case 'release':
      return `${messageIn(world, event.wire)} is released`;
    case 'duplicate':
      return `${messageIn(world, event.wire)} arrives twice`;
    case 'crash':
      return `${formatAddress(event.node)} crashes`;
    case 'restart':
      return `${formatAddress(event.node)} restarts${event.storage === 'lost' ? ' with an empty disk' : ''}`;
    case 'pause':
      return `${formatAddress(event.node)} is paused`;
    case 'resume':
      return `${formatAddress(event.node)} resumes`;
    case 'partition':
      return 'the network is partitioned';
    case 'heal':
      return 'the network is healed';
    case 'cut':
    case 'mend': {
      const { from, to } = event.link;
      return `the link from ${formatAddress(from)} to ${formatAddress(to)} is ${event.type === 'cut' ? 'cut' : 'healed'}`;
    }
    case 'deaf':
    case 'hear':
      return `${formatServers(event.nodes)} ${event.type === 'deaf' ? 'cannot receive requests' : 'can receive requests again'}`;
    case 'call':
      return isClerk(event.node)
        ? `${formatAddress(event.node)} sends a request`
        : `the application calls ${formatAddress(event.node)}`;
    case 'weather':
      return 'the network conditions change';
    case 'rules':
      return 'the enabled bugs change';
    case 'deliver':
      return `${messageIn(world, event.wire)} arrives now`;
    case 'fire':
    case 'wait':
      return null;
  }
}

function messageIn(world: Snapshot['world'], id: number): string {
  const envelope = findEnvelope(world, id);
  if (!envelope) return 'a message';
  const { name } = describeMessage(withMessageAsRead(envelope, world).message);
  // "Accepted" and "decided" are not nouns.
  const noun = name.endsWith('ed') ? `“${name}” message` : name;
  return `the ${noun} from ${formatAddress(envelope.from)} to ${formatAddress(envelope.to)}`;
}
