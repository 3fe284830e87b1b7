import type { ActorSystem } from '../actorSystem.ts';
import { EMPTY_VERDICT, type StateVerdict } from '../stateSpace.ts';
import { createPairMap } from '../tables/pairMap.ts';

/**
 * Caches the result of checking a state for violations and goals. The key is the combined
 * fingerprint of the node states and the history variables.
 */
export interface VerdictCache<N, G> {
  readonly bytes: number;
  /**
   * Checks a state for violations and goals, and returns the id of the result, which is 0 for
   * {@link EMPTY_VERDICT}. `nodes` and `ghost` are called only on a cache miss.
   */
  check(high: number, low: number, nodes: () => readonly N[], ghost: () => G): number;
  verdict(id: number): StateVerdict;
}

export function createVerdictCache<N, M, G>(system: ActorSystem<N, M, G>): VerdictCache<N, G> {
  const hasNoChecks = !system.check && !system.goal && !system.facts;
  const known = createPairMap();
  const verdicts: StateVerdict[] = [EMPTY_VERDICT];
  const ids = new Map([[keyOf(EMPTY_VERDICT), 0]]);

  function idOf(verdict: StateVerdict): number {
    const key = keyOf(verdict);
    const known = ids.get(key);
    if (known !== undefined) return known;
    ids.set(key, verdicts.length);
    return verdicts.push(verdict) - 1;
  }

  function evaluate(nodes: readonly N[], ghost: G): StateVerdict {
    return {
      broken: system.check?.(nodes, ghost) ?? null,
      isGoal: system.goal?.(nodes, ghost) ?? false,
      facts: system.facts?.(nodes, ghost) ?? [],
    };
  }

  return {
    get bytes() {
      return known.bytes;
    },
    check(high, low, nodes, ghost) {
      if (hasNoChecks) return 0;
      const seen = known.get(high, low);
      if (seen >= 0) return seen;
      const id = idOf(evaluate(nodes(), ghost()));
      known.add(high, low, id);
      return id;
    },
    verdict: (id) => verdicts[id] as StateVerdict,
  };
}

function keyOf({ broken, isGoal, facts }: StateVerdict): string {
  return JSON.stringify([broken, isGoal, facts]);
}
