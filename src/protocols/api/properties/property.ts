import type { RuleFacts } from '#simulator/actor';
import type { HistoryVariables } from '../historyVariables.ts';
import type { ClusterEvent, ObservedStep } from '../world.ts';
import type { PartialProof, ViolationProof } from './proof.ts';

/**
 * An `outcome` is what Paxos guarantees to its users, so violating one is harm. A `rule` exists to
 * protect an outcome, and a run may break it and come to no harm.
 */
export type PropertyKind = 'outcome' | 'rule';

/** What the page calls a violation of each kind. */
export const VIOLATION_TITLES: Readonly<Record<PropertyKind, string>> = {
  outcome: 'Safety violated',
  rule: 'Rule broken',
};

export interface PropertyInfo {
  /** As listed in `docs/rules.md`, for example "SD-agreement". */
  readonly id: string;
  readonly kind: PropertyKind;
  /** A one-sentence description. */
  readonly says: string;
  /** Aliases: the names of PMMC's invariants, or of equivalent properties in other protocols. */
  readonly alsoKnownAs?: readonly string[];
  /** Applies to the key/value service, so it can be exercised only with clerks. */
  readonly needsClerks?: true;
  /** Correct servers keep it only if no timer fires early and no server is suspended. */
  readonly assumesClocks?: true;
  /**
   * `server`: the check reads only the acting node before and after, the event, the outcome, the
   * facts and the number of servers. `cluster`: it also reads other servers. Neither reads messages
   * in flight, timers or the time.
   */
  readonly scope: 'server' | 'cluster';
  /** The kind of node whose steps it checks. */
  readonly of: 'server' | 'clerk';
}

/** An invariant that must hold at every step. */
export interface SafetyProperty extends PropertyInfo {
  /**
   * Whether this step exercises the property; it is checked only then. This may read only what
   * scope `server` allows, whatever the property's scope. In all methods, `facts` are those
   * after the step.
   */
  concerns(step: ObservedStep, facts: HistoryVariables): boolean;
  /**
   * Returns null if the property holds, or else facts describing the violation. Those that the page
   * is to show as evidence go through `compared`.
   */
  check(step: ObservedStep, facts: HistoryVariables): RuleFacts | null;
  /**
   * For a rule whose harm no outcome describes: facts about that harm, or null. Once the rule is
   * broken, this is asked at every step, whatever `concerns` says.
   */
  findHarm?(step: ObservedStep, facts: HistoryVariables): RuleFacts | null;
  /** Supplies evidence beyond what the step itself shows. */
  prove?(step: ObservedStep, facts: HistoryVariables, because: RuleFacts): PartialProof;
}

/** The first step that violated a property, or at which a broken rule did its harm. */
export interface Violation {
  readonly property: string;
  readonly kind: PropertyKind;
  readonly because: RuleFacts;
  readonly event: ClusterEvent;
  /** The step's number in the run, starting at 1. */
  readonly step: number;
  readonly proof: ViolationProof;
}
