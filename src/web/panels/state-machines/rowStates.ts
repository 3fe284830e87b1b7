import type { StripRole } from '#engine/session/views/stripRoles';

/**
 * A role's states as the compact state machine draws them: those on its usual path, and the others.
 */
export interface RowStates {
  readonly usual: readonly string[];
  /**
   * The states that are not on the usual path. They share one position above it, because no run has
   * servers in two of them at once.
   */
  readonly others: readonly string[];
  /** The last state on the usual path that has a transition to one of the `others`. */
  readonly fork: string | undefined;
  /**
   * The first state on the usual path that one of the `others` leads back to. Undefined if the
   * `others` are final states.
   */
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
