import type { RuleFacts } from '#simulator/actor';
import type { HistoryVariables } from '../historyVariables.ts';
import type { ClusterEvent, ObservedStep } from '../world.ts';
import type { PartialProof, ViolationProof } from './proof.ts';

/**
 * The kind of a safety property. An `outcome` is something that Paxos guarantees to its users, such
 * as agreement. A `rule` exists to protect an outcome, and a run may break it without any outcome
 * being violated.
 */
export type PropertyKind = 'outcome' | 'rule';

/** What the page calls a violation of each kind. */
export const VIOLATION_TITLES: Readonly<Record<PropertyKind, string>> = {
  outcome: 'Safety violated',
  rule: 'Rule broken',
};

export interface PropertyInfo {
  /** The property's id as listed in `docs/rules.md`, for example "SD-agreement". */
  readonly id: string;
  readonly kind: PropertyKind;
  /** A one-sentence description. */
  readonly says: string;
  /** Aliases: the names of PMMC's invariants, or of equivalent properties in other protocols. */
  readonly alsoKnownAs?: readonly string[];
  /**
   * Set if the property applies to the key/value service, so that only a run with clerks can
   * exercise it.
   */
  readonly needsClerks?: true;
  /**
   * Set if correct servers satisfy the property only as long as no timer fires early and no server
   * is suspended.
   */
  readonly assumesClocks?: true;
  /**
   * What the check may read. With `server`, it reads only the acting node before and after the
   * step, the event, the outcome, the history variables and the number of servers. With `cluster`,
   * it also reads other servers. No check reads messages in flight, timers or the time.
   */
  readonly scope: 'server' | 'cluster';
  /** The kind of node whose steps the property checks. */
  readonly of: 'server' | 'clerk';
}

/** An invariant that must hold at every step. */
export interface SafetyProperty extends PropertyInfo {
  /**
   * Whether the property needs to be checked in this step. This method must not read the state of
   * any node but the one that took the step, even if the property's scope is `cluster`. As in the
   * other methods, `facts` are the history variables after the step.
   */
  concerns(step: ObservedStep, facts: HistoryVariables): boolean;
  /**
   * Returns null if the property holds, or else facts describing the violation. Values that the
   * page should show as evidence are wrapped with `compared`.
   */
  check(step: ObservedStep, facts: HistoryVariables): RuleFacts | null;
  /**
   * Returns facts about the damage that breaking this rule has done, or null if there is none yet.
   * Only a rule whose damage no `outcome` property covers needs this. Once the rule is broken, it
   * is called at every step, regardless of `concerns`.
   */
  findHarm?(step: ObservedStep, facts: HistoryVariables): RuleFacts | null;
  /** Supplies evidence beyond what the step itself shows. */
  prove?(step: ObservedStep, facts: HistoryVariables, because: RuleFacts): PartialProof;
}

/**
 * The first step that violated a property, or the step at which an earlier broken rule led to a
 * wrong outcome.
 */
export interface Violation {
  readonly property: string;
  readonly kind: PropertyKind;
  readonly because: RuleFacts;
  readonly event: ClusterEvent;
  /** The step's number in the run, starting at 1. */
  readonly step: number;
  readonly proof: ViolationProof;
}
