import type { RuleFacts } from '#simulator/actor';
import type { Address } from '#simulator/address';
import type { HistoryVariables } from '../historyVariables.ts';
import type { ObservedStep } from '../world.ts';
import type { SafetyProperty } from './property.ts';

/**
 * A safety property's checks, written against a view `S`, which is the data that they need about
 * one step at one server.
 */
export interface StepChecks<S> {
  concerns(view: S): boolean;
  check(view: S): RuleFacts | null;
  findHarm?(view: S): RuleFacts | null;
  readonly prove?: SafetyProperty['prove'];
}

type PropertyChecks = Pick<SafetyProperty, 'concerns' | 'check' | 'findHarm' | 'prove'>;

/**
 * Converts checks that take a view (data derived from a step) into the methods of a
 * `SafetyProperty`, which take the step itself.
 */
export type ChecksAdapter<S> = (checks: StepChecks<S>) => PropertyChecks;

type CreateView<V> = (step: ObservedStep, facts: HistoryVariables) => V;

/**
 * Wraps `createView`, which derives data from a step, so that its latest result is cached. All
 * properties request that data for the same step, one after another.
 */
export function cacheLatestView<V>(createView: CreateView<V>): CreateView<V> {
  let latest: { step: ObservedStep; facts: HistoryVariables; view: V } | null = null;
  return (step, facts) => {
    if (latest?.step !== step || latest.facts !== facts)
      latest = { step, facts, view: createView(step, facts) };
    return latest.view;
  };
}

/**
 * Creates an adapter for checks that look at the server that took the step. `createView` returns
 * null to skip a step.
 */
export function checksFromStepView<S extends { readonly server: Address }>(
  createView: CreateView<S | null>,
): ChecksAdapter<S> {
  const getView = cacheLatestView(createView);
  const onStep =
    (find: StepChecks<S>['check']): SafetyProperty['check'] =>
    (step, facts) => {
      const view = getView(step, facts);
      const broken = view && find(view);
      return broken ? { server: view.server, ...broken } : null;
    };
  return ({ concerns, check, findHarm, prove }) => ({
    concerns(step, facts) {
      const view = getView(step, facts);
      return view !== null && concerns(view);
    },
    check: onStep(check),
    ...(findHarm && { findHarm: onStep(findHarm) }),
    ...(prove && { prove }),
  });
}

/** Creates an adapter for checks that run once for each slot that a step touches. */
export function checksFromSlotViews<S extends { readonly seq: number; readonly server: Address }>(
  getViews: CreateView<readonly S[]>,
): ChecksAdapter<S> {
  return ({ concerns, check, prove }) => ({
    concerns(step, facts) {
      for (const view of getViews(step, facts)) if (concerns(view)) return true;
      return false;
    },
    check(step, facts) {
      for (const view of getViews(step, facts)) {
        const broken = concerns(view) ? check(view) : null;
        if (broken) return { seq: view.seq, server: view.server, ...broken };
      }
      return null;
    },
    ...(prove && { prove }),
  });
}
