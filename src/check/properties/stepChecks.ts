import type { ObservedStep } from '../../cluster/world';
import type { RuleFacts } from '../../sim/actor';
import type { Address } from '../../sim/address';
import type { GhostFacts } from '../recordFacts';
import type { SafetyProperty } from './property';

/** A property's checks, written against a view of one step at one server. */
export interface StepChecks<S> {
  concerns(view: S): boolean;
  check(view: S): RuleFacts | null;
  readonly prove?: SafetyProperty['prove'];
}

type PropertyChecks = Pick<SafetyProperty, 'concerns' | 'check' | 'prove'>;

/**
 * Adapts checks on a step view to the Property interface. `createView` returns null for steps at
 * other kinds of server. The latest view is cached, because all properties request it for the same
 * step in turn.
 */
export function checksFromStepView<S extends { readonly server: Address }>(
  createView: (step: ObservedStep, facts: GhostFacts) => S | null,
): (rules: StepChecks<S>) => PropertyChecks {
  let latest: { step: ObservedStep; facts: GhostFacts; scene: S | null } | null = null;

  function getView(step: ObservedStep, facts: GhostFacts): S | null {
    if (latest?.step !== step || latest.facts !== facts)
      latest = { step, facts, scene: createView(step, facts) };
    return latest.scene;
  }

  return ({ concerns, check, prove }) => ({
    concerns(step, facts) {
      const view = getView(step, facts);
      return view !== null && concerns(view);
    },
    check(step, facts) {
      const view = getView(step, facts);
      const broken = view && check(view);
      return broken ? { server: view.server, ...broken } : null;
    },
    ...(prove && { prove }),
  });
}
