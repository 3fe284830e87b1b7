import type { Address } from '#simulator/address';
import type { Snapshot } from '../scenario/run.ts';
import { getCutOffServers, isUp } from './obstacles.ts';

export const listServers = ({ world }: Snapshot): readonly Address[] =>
  world.nodes.map(({ address }) => address);

/** The servers that are up and can reach a majority. */
export function listConnected(snapshot: Snapshot): readonly Address[] {
  const up = listServers(snapshot).filter((server) => isUp(snapshot.world, server));
  const cutOff = getCutOffServers(snapshot, up);
  return up.filter((server) => !cutOff.includes(server));
}
