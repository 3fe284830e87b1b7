import { getServerState, type PmmcServerState } from '../../cluster/world';
import type { Snapshot } from '../../scenario/run';
import type { Address } from '../../sim/address';

/** Null while the server is down. */
export const getPmmcServer = ({ world }: Snapshot, server: Address) =>
  getServerState(world, server) as PmmcServerState | null;
