import type { RolePseudocode } from '../paxos/pseudocode';
import type { RoleMachine } from '../sim/stepper';

/** A protocol's pseudocode and state machines, for the inspector. */
export interface ProtocolInternals {
  readonly pseudocode: readonly RolePseudocode[];
  /** By role. */
  readonly machines: Readonly<Record<string, RoleMachine>>;
  /** For each rule id, the machine actions that can report it. */
  readonly actionsByRule: Readonly<Record<string, readonly string[]>>;
}

/** The type of `actionsByRule` for a specific set of rule ids. */
export type ActionsByRule<Rule extends string> = Readonly<Partial<Record<Rule, readonly string[]>>>;
