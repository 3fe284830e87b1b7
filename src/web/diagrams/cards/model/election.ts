import type { Snapshot } from '#engine/scenario/run';
import { getServerContext, getServerView } from '#engine/snapshot/serverView';
import { getPresenter } from '#protocols/registry/presenters';
import { type Ballot, compareBallots, isSameBallot } from '#protocols/shared/ballot';
import type { ProposalView } from '#protocols/shared/leaderViewModels';
import type { Address } from '#simulator/address';
import type { CardsSource } from './source.ts';

/** The election whose majority the cards mark. */
export interface Election {
  readonly leader: Address;
  readonly ballot: Ballot;
  /** The servers whose promises the leader had when it was elected. */
  readonly majority: readonly Address[];
  /** The servers whose promises it has by now. */
  readonly heard: readonly Address[];
}

/** Returns what a server has proposed in a slot as leader, or null. */
export const getProposal = (
  snapshot: Snapshot,
  server: Address,
  slot: number,
): ProposalView | null =>
  getPresenter(snapshot.protocol).leader?.getSlotView?.(getServerContext(snapshot, server), slot)
    .proposal ?? null;

/**
 * Returns the latest election, for as long as its winner leads, has no rival and has proposed no
 * new command. Until then, everything that the leader proposes follows from what its majority reported.
 */
export function findElection({
  trace,
  eventIndex,
  snapshot,
  records,
}: CardsSource): Election | null {
  const won = trace.notables.findLast((one) => one.kind === 'lead' && one.eventIndex <= eventIndex);
  const then = won && records.snapshotAt(won.eventIndex);
  if (!won?.ballot || !then) return null;
  const [before, now] = [then, snapshot].map((one) => getServerView(one, won.server, 1).leadership);
  if (!before || !now?.active || !isSameBallot(now.own, won.ballot)) return null;
  const hasRival = snapshot.world.nodes.some(
    ({ address }) => compareBallots(getServerView(snapshot, address, 1).promised, now.own) > 0,
  );
  if (hasRival || now.nextSlot !== before.nextSlot) return null;
  return { leader: won.server, ballot: won.ballot, majority: before.promises, heard: now.promises };
}
