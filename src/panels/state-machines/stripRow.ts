import type { RoleView } from '../../session/views/roleViews';
import type { StripRole } from '../../session/views/stripRoles';
import { formatState } from '../inspector/roles/statechartLabels';

/** The row has room for the usual path only, so any other state borrows a place from its end. */
export function trimToUsualPath(role: RoleView & Pick<StripRole, 'summary'>): RoleView {
  const { machine, summary, state, main } = role;
  const needed = machine.states.filter((name) => name === state || name === main?.from);
  const kept = [...new Set([...needed, ...machine.states])].slice(0, summary.usualStateCount);
  const states = machine.states.filter((name) => kept.includes(name));
  return { ...role, machine: { ...machine, states } };
}

const LETTER_EM = 0.53;
const PADDING_AND_ARROW_EM = 1.9;

/** In em. It does not depend on the role's state, so that the rows stay in their places. */
export function estimateRowWidth({ machine, summary }: StripRole): number {
  const names = machine.states.slice(0, summary.usualStateCount).map(formatState);
  return Math.ceil(names.join('').length * LETTER_EM + names.length * PADDING_AND_ARROW_EM);
}

/** More roles than this leave no room for a reason beside each name. */
export const MAX_ROOMY_ROLES = 3;

/** As many roles as have room, in their usual order: those that just acted, and then running ones. */
export function keepActingRoles<Role extends Pick<StripRole, 'main' | 'state'>>(
  roles: readonly Role[],
): readonly Role[] {
  const acting = roles.filter(({ main }) => main !== null);
  const running = roles.filter(({ state }) => state !== null);
  const kept = [...new Set([...acting, ...running, ...roles])].slice(0, MAX_ROOMY_ROLES);
  return roles.filter((role) => kept.includes(role));
}
