import { findBug } from '../bugCatalogue.ts';
import type { Scenario } from '../format/index.ts';

/**
 * Whether the scenario has a bug that makes its servers decide without voting. The slides of such a
 * scenario avoid Paxos terminology.
 */
export const isBeforePaxos = ({ cluster }: Scenario): boolean =>
  cluster.broken.some((id) => findBug(cluster.protocol, id)?.skipsVoting);
