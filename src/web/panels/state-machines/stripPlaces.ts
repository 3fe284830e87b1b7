import type { Snapshot } from '#engine/scenario/run';
import type { ServerSlot } from '#engine/session/views/inspector';
import { getRoleDiscs } from '#engine/session/views/roleDiscs';
import type { StripRole } from '#engine/session/views/stripRoles';
import { getRoleStatecharts } from '#protocols/registry/statecharts';
import { type DiscOptions, getShownDiscs } from '../inspector/roles/useDiscs.ts';
import type { OccupiedRole } from './layoutRow.ts';

export interface StripPlace {
  readonly shown: StripRole;
  /** All roles that may take this place, and so need room in it. */
  readonly candidates: readonly StripRole[];
}

/** A place that several roles share goes to one that has just moved, or else to one that is running. */
export function fillStripPlaces(
  roles: readonly StripRole[],
  snapshot: Snapshot,
  subject: ServerSlot,
): readonly StripPlace[] {
  return getRoleStatecharts(snapshot.protocol).stripPlaces.flatMap((names) => {
    const candidates = names.flatMap((name) =>
      roles.filter(({ machine }) => machine.chart.role === name),
    );
    const shown =
      candidates.find(({ reason }) => reason?.isRoutine === false) ??
      candidates.find((role) => getRoleDiscs(snapshot, role, subject).length > 0) ??
      candidates[0];
    return shown ? { shown, candidates } : [];
  });
}

/** A proposer that only learned the decision has a pale disc, and the row leaves out that transition. */
export function occupyRole(
  view: StripRole,
  snapshot: Snapshot,
  options: DiscOptions,
): OccupiedRole {
  const discs = getShownDiscs(snapshot, view, options);
  const own = discs.find(({ server }) => server === options.subject.server);
  if (own?.kind !== 'bystander') return { view, discs };
  return { view: { ...view, main: null, reason: null, note: 'did not propose' }, discs };
}
