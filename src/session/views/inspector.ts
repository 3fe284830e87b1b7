import { getSlotFacts } from '../../check/recordFacts';
import { getInspector } from '../../cluster/inspectors';
import type { Vocabulary } from '../../paxos/vocabulary';
import type { ServerInspection } from '../../protocols/protocolInspector';
import { getServerContext } from '../../run/snapshot/serverView';
import type { Snapshot } from '../../scenario/run';
import type { Address } from '../../sim/address';

export type { BallotVotes, ChosenValue, SlotFacts } from '../../check/recordFacts';
export { getSlotFacts } from '../../check/recordFacts';

export interface ServerSlot {
  readonly server: Address;
  readonly seq: number;
}

export function inspectServer(
  snapshot: Snapshot,
  { server, seq: slot }: ServerSlot,
  terms: Vocabulary,
): ServerInspection {
  const context = { ...getServerContext(snapshot, server), world: snapshot.world, slot, terms };
  return getInspector(snapshot.protocol).inspectServer(context);
}

/** In the order in which they learned the decision. */
export function getServersThatDecided(snapshot: Snapshot, seq: number): readonly Address[] {
  return [...new Set(getSlotFacts(snapshot.facts, seq).learned.map(({ server }) => server))];
}
