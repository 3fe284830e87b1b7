import type { Snapshot } from '#engine/scenario/run';
import type { ServerSlot } from '#engine/session/views/inspector';
import { getRoleDiscs } from '#engine/session/views/roleDiscs';
import type { StripRole } from '#engine/session/views/stripRoles';
import { getRoleStatecharts } from '#protocols/registry/statecharts';
import { type DiscOptions, getShownDiscs } from '../inspector/roles/useDiscs.ts';
import type { OccupiedRole } from './layoutRow.ts';

export interface StripPlace {
  readonly shown: StripRole;
  /**
   * All the roles that may be shown in this position of the row. The position must be wide enough
   * for each of them.
   */
  readonly candidates: readonly StripRole[];
}

/**
 * Chooses the role to show in each position of the row of state machines. If several roles share a
 * position, it prefers one that has just taken a transition, and then one that is running.
 */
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

/**
 * Returns a role's state machine together with its servers' badges. If the proposer of the server
 * in `options.subject` only learned the decision, its last transition is replaced by the text "did
 * not propose".
 */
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
