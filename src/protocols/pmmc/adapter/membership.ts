import { getAt } from '#lib/intMap';
import type { Address } from '#simulator/address';
import { getServerData } from '../../api/serverData';
import type { ClusterWorld } from '../../api/world';
import { getConfigurationAt, type PmmcConfiguration } from '../configuration';
import type { PmmcRecords } from '../server';

/**
 * Uses the configuration stored with any vote in the slot. Before the first vote, uses the log of
 * the most advanced replica.
 */
export function getPmmcAcceptorsAt({ nodes }: ClusterWorld, slot: number): readonly Address[] {
  const records = nodes.flatMap((node) => (getServerData(node) as PmmcRecords | null) ?? []);
  for (const { acceptor } of records) {
    const pvalue = acceptor && getAt(acceptor.context.accepted, slot);
    if (pvalue) return pvalue.configuration.acceptors;
  }
  const configurations = configurationsOf(records);
  return configurations.length > 0
    ? getConfigurationAt(configurations, slot).acceptors
    : nodes.map(({ address }) => address);
}

/** The configurations according to the most advanced replica. */
export function getPmmcConfigurations({ nodes }: ClusterWorld): readonly PmmcConfiguration[] {
  return configurationsOf(
    nodes.flatMap((node) => (getServerData(node) as PmmcRecords | null) ?? []),
  );
}

function configurationsOf(records: readonly PmmcRecords[]): readonly PmmcConfiguration[] {
  let furthest: { slotOut: number; configurations: readonly PmmcConfiguration[] } | null = null;
  for (const { replica } of records)
    if (replica && replica.context.slotOut > (furthest?.slotOut ?? 0)) furthest = replica.context;
  return furthest?.configurations ?? [];
}
