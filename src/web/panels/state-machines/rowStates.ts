import type { StripRole } from '#engine/session/views/stripRoles';

/** The parts of a machine in the row. */
export interface RowStates {
  readonly usual: readonly string[];
  /** These share one place above the usual path: no run has two of them occupied at once. */
  readonly others: readonly string[];
  /** The last usual state that leads to the others. */
  readonly fork: string | undefined;
  /** The first usual state to which they lead back. If there is none, they are ends and not a detour. */
  readonly join: string | undefined;
}

export const leadsTo = ({ machine }: StripRole, from: string, to: string): boolean =>
  [...machine.used].some((one) => one.from === from && one.to === to);

export function getRowStates(role: StripRole): RowStates {
  const usual = role.summary.usualPath ?? role.machine.states;
  const others = role.machine.states.slice(usual.length);
  return {
    usual,
    others,
    fork: usual.findLast((name) => others.some((other) => leadsTo(role, name, other))),
    join: usual.find((name) => others.some((other) => leadsTo(role, other, name))),
  };
}
