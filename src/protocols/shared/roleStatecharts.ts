import type { ObservedTransition, RoleMachine } from '#simulator/stepper';

/** The state machines of a protocol's roles. */
export interface RoleStatecharts<S = unknown> {
  /** Each role's state machine, in the order in which they are shown. */
  readonly machines: Readonly<Record<string, RoleMachine>>;
  /**
   * The short texts that describe each role in the strip (the compact row of state machines). A
   * role without a summary is left out of the strip.
   */
  readonly summaries: Readonly<Record<string, RoleSummary>>;
  /**
   * The positions in the strip (the compact row of state machines). Each lists the roles that may
   * be shown there, the preferred one first.
   */
  readonly stripPlaces: readonly (readonly string[])[];
  /**
   * The roles whose states are saved on disk. For these roles, `getRoleStatus` may be given a
   * crashed server's disk in place of a server.
   */
  readonly durableRoles: readonly string[];
  /**
   * Returns the current state and the latest transitions of a server's state machine for this role
   * and slot.
   * @param taken the transitions that the server's state machines for this role have just taken
   */
  getRoleStatus(
    role: string,
    server: S,
    slot: number,
    taken: readonly ObservedTransition[],
  ): RoleStatus;
}

/**
 * Why transitions are taken, in a few plain words. A transition's reason is listed under the name of
 * its guard, or else of its action, or else of its event.
 */
type TransitionReasons = Readonly<Record<string, string>>;

/**
 * The short texts with which the strip (the compact row of state machines) describes what a role
 * does.
 */
export interface RoleSummary {
  /**
   * The states of the role's normal sequence. It is set only if the role has other states too,
   * which are drawn above that sequence.
   */
  readonly usualPath?: readonly string[];
  /**
   * The verb that says what the server does, keyed by the name of the state machine's action. An
   * acceptor's verb is shown with the ballot after it.
   */
  readonly verbs?: Readonly<Record<string, string>>;
  /** What is true of a server in each state, if the states' names do not say that. */
  readonly meanings?: Readonly<Record<string, string>>;
  readonly reasons: TransitionReasons;
  /**
   * The reasons for transitions that only do bookkeeping. These must not displace the reasons for
   * more important transitions in the display.
   */
  readonly routineReasons: TransitionReasons;
}

/**
 * The status of the state machine that is shown for a role. A role that has several machines, such
 * as PMMC's commanders, shows only one.
 */
export interface RoleStatus {
  /**
   * The state machine's current state, or null if the server has no state machine for this role.
   */
  readonly state: string | null;
  /**
   * A short text that says which of the role's several state machines is shown, or why there is
   * none.
   */
  readonly note?: string;
  readonly taken: readonly ObservedTransition[];
}
