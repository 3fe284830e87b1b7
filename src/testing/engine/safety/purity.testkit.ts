import type { ActorSystem } from '#engine/safety/explorer/actorSystem';
import { isJsonEqual } from '#lib/json';

/**
 * Wraps a system so that each of its functions is called twice, with frozen arguments and then with
 * copies, and must return equal results. The model checker caches results, so handlers must not
 * mutate, keep state or use randomness.
 * @throws Error during the search, naming the function that is not pure
 */
export function withPurityChecked<N, M, G>(system: ActorSystem<N, M, G>): ActorSystem<N, M, G> {
  const checked = {
    ...system,
    receive: twice('receive', system.receive),
    moves: twice('moves', system.moves),
    move: twice('move', system.move),
  };
  for (const name of ['ignores', 'within', 'watch', 'judge', 'goal', 'facts'] as const) {
    const asked = system[name];
    if (asked) Object.assign(checked, { [name]: twice(name, asked as () => unknown) });
  }
  return checked;
}

function twice<A extends readonly unknown[], R>(name: string, ask: (...args: A) => R) {
  return (...args: A): R => {
    const copies = structuredClone(args) as A;
    const answer = ask(...(frozen(args) as A));
    const again = ask(...(frozen(copies) as A));
    if (!isJsonEqual(answer, again))
      throw new Error(`${name} is not pure: asked again it says something else`);
    return frozen(answer);
  };
}

function frozen<T>(value: T): T {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value)) return value;
  Object.freeze(value);
  for (const part of Object.values(value)) frozen(part);
  return value;
}
