import { isProposing } from '../../../../cluster/serverQueries';
import type { Snapshot } from '../../../../scenario/run';
import type { Address } from '../../../../sim/address';
import type { TimelineLane } from '../../types/marks';

/** What a server's disc shows. A client has none. */
export function getLaneState({ world }: Snapshot, address: Address): TimelineLane['state'] {
  const node = world.nodes[address - 1];
  if (node?.status === 'crashed') return 'crashed';
  return node?.state && isProposing(node.state) ? 'active' : undefined;
}
