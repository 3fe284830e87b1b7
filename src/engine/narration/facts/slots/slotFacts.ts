import { keysFrom } from '#lib/intMap';
import { getSlotFacts } from '#protocols/api/historyVariables';
import { getServerState } from '#protocols/api/world';
import {
  getFirstRetainedSlot,
  getLastDecidedSlot,
  isDecidedIn,
} from '#protocols/registry/serverQueries';
import type { Value } from '#protocols/shared/value';
import type { Address } from '#simulator/address';
import type { Snapshot } from '../../../scenario/run.ts';
import { getHighestMin, getLogProgress } from '../../../snapshot/logMarkers.ts';
import type { ExplainedRun } from '../explainRun.ts';
import { listGaps, type SlotRange } from './slotRanges.ts';

const MAX_RECENT_MESSAGES = 300;

export const isUndecided = ({ facts }: Snapshot, slot: number): boolean =>
  getSlotFacts(facts, slot).learned.length === 0;

/** Returns the slots below the slot `decided` that no server has decided. */
export function listHolesBelow(snapshot: Snapshot, decided: number): readonly SlotRange[] {
  const first = getHighestMin(snapshot);
  const used = keysFrom(snapshot.facts.instances, first);
  return listGaps(
    [first, decided - 1],
    used.filter((slot) => !isUndecided(snapshot, slot)),
  );
}

/** Returns the holes in a server's log, up to and including the slot `last`. */
export function listOwnHoles(
  snapshot: Snapshot,
  server: Address,
  last: number,
): readonly SlotRange[] {
  const state = getServerState(snapshot.world, server);
  if (!state) return [];
  const first = getFirstRetainedSlot(state);
  const decided = keysFrom(snapshot.facts.instances, first).filter((slot) =>
    isDecidedIn(state, slot),
  );
  return listGaps([first, Math.min(last, getLastDecidedSlot(state))], decided);
}

export const isForgottenByAll = (snapshot: Snapshot, slot: number): boolean =>
  snapshot.world.nodes.every(({ address }) => getLogProgress(snapshot, address).firstKept > slot);

export const getDecidedValue = ({ facts }: Snapshot, slot: number): Value | undefined =>
  getSlotFacts(facts, slot).learned[0]?.value;

/**
 * Whether this slot is certain to have been applied exactly once: some server has applied it, and
 * no bug is enabled that could repeat or skip it.
 */
export function isAppliedOnce(snapshot: Snapshot, slot: number): boolean {
  const { broken = [], nodes } = snapshot.world;
  const isPassed = nodes.some(
    ({ address }) => (getLogProgress(snapshot, address).applied ?? -1) >= slot,
  );
  return isPassed && broken.length === 0;
}

/** Whether a value was proposed in a slot. That includes a PMMC replica's proposal that no leader took up. */
export function wasProposedIn(
  { snapshot, trace }: ExplainedRun,
  slot: number,
  value: Value,
): boolean {
  const { sent } = snapshot.world;
  return (
    getSlotFacts(snapshot.facts, slot).proposed.includes(value) ||
    trace.messages
      .slice(Math.max(0, sent - MAX_RECENT_MESSAGES), sent)
      .some(
        ({ message }) =>
          message.kind === 'propose' && message.slot === slot && message.value === value,
      )
  );
}
