import { withMessageAsRead } from '../../cluster/presenters';
import { isClerk } from '../../protocol-api/clerkCalls';
import type { ClusterEvent } from '../../protocol-api/world';
import type { Snapshot } from '../../scenario/run';
import { formatAddress } from '../../sim/address';
import { findEnvelope } from '../../sim/world';
import { toFault } from '../facts/faults';
import { describeFault, nameMessageByRoute } from './faultWords';

/**
 * Completes “What if …” for a user action: "the accept from S1 to S3 is lost". Null for a timer.
 */
export function describeWhatIfEvent(event: ClusterEvent, { world }: Snapshot): string | null {
  const envelope = 'wire' in event ? findEnvelope(world, event.wire) : undefined;
  const message = envelope ? withMessageAsRead(envelope, world) : undefined;
  if ('wire' in event && !message) return null;
  switch (event.type) {
    case 'call':
      return isClerk(event.node)
        ? `${formatAddress(event.node)} sends a request`
        : `the application calls ${formatAddress(event.node)}`;
    case 'weather':
      return 'the network conditions change';
    case 'rules':
      return 'the enabled bugs change';
    case 'deliver':
      return message ? `${nameMessageByRoute(message)} arrives now` : null;
    case 'fire':
    case 'wait':
      return null;
    default:
      return describeFault(toFault({ event, message }), 'whatIf');
  }
}
