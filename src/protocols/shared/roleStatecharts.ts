import type { ObservedTransition, RoleMachine } from '#simulator/stepper';

/** The state machines of a protocol's roles. */
export interface RoleStatecharts<S = unknown> {
  /** By role, in the order in which they are shown. */
  readonly machines: Readonly<Record<string, RoleMachine>>;
  /** By role. The machines' strip leaves out a role that has no summary. */
  readonly summaries: Readonly<Record<string, RoleSummary>>;
  /** The places in the machines' strip, each with the roles that may take it, the preferred first. */
  readonly stripPlaces: readonly (readonly string[])[];
  /** A disk keeps these roles' states, so `getRoleStatus` may be given one in place of a server. */
  readonly durableRoles: readonly string[];
  /** @param taken the transitions that the server's machines for this role have just taken */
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

/** How the machines' strip tells what a role does. */
export interface RoleSummary {
  /** The states of the usual path, if there are others, which are drawn above it. */
  readonly usualPath?: readonly string[];
  /** What the server does, by the name of the action. An acceptor's verb is followed by the ballot. */
  readonly verbs?: Readonly<Record<string, string>>;
  /** What is true of a server in each state, if the states' names do not say that. */
  readonly meanings?: Readonly<Record<string, string>>;
  readonly reasons: TransitionReasons;
  /** These transitions only keep the books, so they must not hide the others. */
  readonly routineReasons: TransitionReasons;
}

/** The one machine that is shown for a role. */
export interface RoleStatus {
  /** Null if there is no such machine. */
  readonly state: string | null;
  /** Which of several machines it is, or why there is none. */
  readonly note?: string;
  readonly taken: readonly ObservedTransition[];
}
