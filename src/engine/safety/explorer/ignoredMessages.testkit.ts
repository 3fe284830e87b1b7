import { canonicalJson, isJsonEqual } from '#lib/json';
import type { ActorSystem, NodeReaction, SystemEnvelope } from './actorSystem.ts';

/**
 * Returns the system without its `ignores` optimization, and checks the contract of `ignores`
 * instead: an ignored message has no effect, and stays ignored after any step of the node. A search
 * of this system therefore visits as many states as a search without `ignores`.
 * @throws Error during the search, if the contract is broken
 */
export function withIgnoresChecked<N, M, G>(system: ActorSystem<N, M, G>): ActorSystem<N, M, G> {
  const { ignores = () => false, ...rest } = system;
  /**
   * For each node, the messages that it has received so far and the state changes that it has made.
   */
  const places = system.nodes.map(() => ({
    met: new Map<string, Omit<SystemEnvelope<M>, 'to'>>(),
    changes: [] as [before: N, after: N][],
  }));

  function check(
    place: number,
    [before, after]: [N, N],
    { from, message }: Omit<SystemEnvelope<M>, 'to'>,
  ) {
    if (ignores(place, before, from, message) && !ignores(place, after, from, message)) {
      throw new Error(`ignored no longer at ${place}: ${canonicalJson(message)}`);
    }
  }

  function meet(place: number, from: number, message: M): void {
    const { met, changes } = places[place] as (typeof places)[number];
    const key = canonicalJson([from, message]);
    if (met.has(key)) return;
    met.set(key, { from, message });
    for (const change of changes) check(place, change, { from, message });
  }

  function change(place: number, before: N, after: N): void {
    const { met, changes } = places[place] as (typeof places)[number];
    changes.push([before, after]);
    for (const envelope of met.values()) check(place, [before, after], envelope);
  }

  return {
    ...rest,
    receive(place, node, from, message) {
      meet(place, from, message);
      const reaction = system.receive(place, node, from, message);
      if (reaction === null) return null;
      if (ignores(place, node, from, message) && !isNothing(reaction, node)) {
        throw new Error(
          `ignored and yet not without effect at ${place}: ${canonicalJson(message)}`,
        );
      }
      change(place, node, reaction.node);
      return reaction;
    },
    move(place, node, move) {
      const reaction = system.move(place, node, move);
      change(place, node, reaction.node);
      return reaction;
    },
  };
}

function isNothing<N, M>({ node, sent }: NodeReaction<N, M>, before: N): boolean {
  return sent.length === 0 && isJsonEqual(node, before);
}
