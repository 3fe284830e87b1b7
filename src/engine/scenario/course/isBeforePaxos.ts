import { findBug } from '../bugCatalogue.ts';
import type { Scenario } from '../format/index.ts';

/** Its servers decide without voting, so its slides do not use the terms of Paxos. */
export const isBeforePaxos = ({ cluster }: Scenario): boolean =>
  cluster.broken.some((id) => findBug(cluster.protocol, id)?.skipsVoting);
