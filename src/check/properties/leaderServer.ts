import { slotsChanged } from '../../cluster/multi/slotsChanged';
import { positionsAsked, positionsTouched } from '../../cluster/reading';
import { type LeaderRemains, type LeaderServer, type Observed, stateIn } from '../../cluster/world';
import type { Facts } from '../facts';
import { keptBefore } from './keptBefore';
import { judgingScenes, type Rules } from './perScene';
import type { About, Property } from './property';

/** One step at one server of Multi-Paxos. */
export interface LeaderScene {
  readonly server: number;
  readonly is: LeaderServer;
  /** Null at a start. */
  readonly was: LeaderServer | null;
  /** What it held before, be it up or on its disk; null for a server that had nothing. */
  readonly kept: LeaderRemains | null;
  /** The slots in which its vote or what it knows is another than before, rising. */
  readonly changed: readonly number[];
  /** The slots in which its leader asks for something, or counts votes, as it did not before, rising. */
  readonly asks: readonly number[];
  readonly step: Observed;
  /** After the step. */
  readonly facts: Facts;
}

function sceneOf(step: Observed, facts: Facts): LeaderScene | null {
  const server = step.outcome.node;
  if (server === null) return null;
  const is = stateIn(step.after, server) as LeaderServer | null;
  const was = stateIn(step.before, server) as LeaderServer | null;
  if (!is) return null;
  const kept = keptBefore(step, server) as LeaderRemains | null;
  const changed = 'learner' in is ? slotsChanged(kept, is) : positionsTouched(step, server);
  const asks = positionsAsked(step, server);
  return { server, is, was, kept, changed, asks, step, facts };
}

const judging = judgingScenes(sceneOf);

/** A property of the one server of Multi-Paxos whose handler ran; of PMMC, too, if it looks at slots and facts alone. */
export function perLeaderServer(
  about: Omit<About, 'protocols' | 'scope' | 'of'> & Partial<Pick<About, 'scope' | 'protocols'>>,
  rules: Rules<LeaderScene>,
): Property {
  return { scope: 'server', protocols: ['multi'], ...about, of: 'server', ...judging(rules) };
}

/** Whether it sends a message of one of these kinds. */
export function posts({ step }: LeaderScene, kinds: readonly string[]): boolean {
  return step.outcome.posted.some(({ wire }) => kinds.includes(wire.message.kind));
}
