import type { Snapshot } from '#engine/scenario/run';
import { getPresenter } from '#protocols/registry/presenters';
import type { Address } from '#simulator/address';
import type { Moment, TimelineSpan } from '../../types/marks.ts';
import type { TimelineSource } from '../selection/timelineSource.ts';
import { MAX_DESCRIBED_STEPS } from './timelineNotes.ts';

const LOOKS = {
  valid: { kind: 'lease', label: 'has the lease' },
  expired: { kind: 'expired-lease', label: 'lease expired' },
} as const;

/**
 * Returns the periods between `firstStep` and `lastStep` in which a server relies on a valid or an
 * expired lease. Returns none if the range would take too long to replay.
 */
export function getLeaseSpans(
  { records, snapshot, scenario }: TimelineSource,
  firstStep: number,
  lastStep: number,
  getMoment: (step: number) => Moment,
): TimelineSpan[] {
  const { getLease, hasRole } = getPresenter(snapshot.protocol);
  if (!getLease || !hasRole('lease', scenario.cluster)) return [];
  if (lastStep - firstStep > MAX_DESCRIBED_STEPS) return [];
  const ended: TimelineSpan[] = [];
  const open = new Map<Address, TimelineSpan>();
  for (let step = firstStep - 1; step <= lastStep; step++) {
    for (const { address: lane, state } of records.snapshotAt(step)?.world.nodes ?? []) {
      const lease = state && getLease(state);
      const look = lease && LOOKS[lease];
      const span = open.get(lane);
      if (span?.kind === look?.kind) continue;
      if (span) ended.push({ ...span, to: getMoment(step) });
      if (look) open.set(lane, { ...look, lane, from: getMoment(step), to: null });
      else open.delete(lane);
    }
  }
  return [...ended, ...open.values()];
}

/** Returns the server that still relies on a lease that has expired, if there is one. */
export function findExpiredLease(snapshot: Snapshot | undefined): Address | undefined {
  if (!snapshot) return undefined;
  const { getLease } = getPresenter(snapshot.protocol);
  return snapshot.world.nodes.find(({ state }) => state && getLease?.(state) === 'expired')
    ?.address;
}
