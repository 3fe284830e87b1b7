import { canonicalJson } from '#lib/json';
import type { ActorSystem, NodeReaction, SystemAction, SystemEnvelope } from './actorSystem.ts';

/**
 * For each step, the steps that must precede it: the previous step at the same node, and the step
 * that sent its message.
 */
export function getStepCauses<N, M, G>(
  system: ActorSystem<N, M, G>,
  path: readonly SystemAction<M>[],
): number[][] {
  const nodes = [...system.nodes];
  const lastAt = new Map<number, number>();
  /** For each message, the steps that sent its in-flight copies; -1 means in flight initially. */
  const senders = new Map<string, number[]>();
  for (const envelope of system.wires) send(envelope, -1);

  function send({ from, to, message }: SystemEnvelope<M>, step: number): void {
    const key = canonicalJson([from, to, message]);
    senders.set(key, [...(senders.get(key) ?? []), step]);
  }

  /** Removes the oldest copy from the network and returns the step that sent it. */
  function senderOf({ from, to, message }: SystemEnvelope<M>): number {
    return senders.get(canonicalJson([from, to, message]))?.shift() ?? -1;
  }

  function applyReaction(place: number, reaction: NodeReaction<N, M> | null, step: number): void {
    lastAt.set(place, step);
    if (reaction === null) return;
    nodes[place] = reaction.node;
    for (const { to, message } of reaction.sent) send({ from: place, to, message }, step);
  }

  function causes(action: SystemAction<M>, step: number): number[] {
    if (action.type === 'move') {
      const { place, move } = action;
      const before = lastAt.get(place) ?? -1;
      applyReaction(place, system.move(place, nodes[place] as N, move), step);
      return [before];
    }
    const sender = senderOf(action);
    if (action.type === 'lose') return [sender];
    if (action.type === 'duplicate') {
      send(action, sender);
      send(action, step);
      return [sender];
    }
    const { from, to, message } = action;
    const before = lastAt.get(to) ?? -1;
    applyReaction(to, system.receive(to, nodes[to] as N, from, message), step);
    return [before, sender];
  }

  return path.map((action, step) => causes(action, step).filter((cause) => cause >= 0));
}

/**
 * Sorts the steps topologically, placing each as soon as possible after its last cause, so that one
 * causal chain finishes before the next begins.
 */
export function getReadingOrder(causes: readonly (readonly number[])[]): number[] {
  const order: number[] = [];
  const placeInOrder = new Map<number, number>();
  const left = new Set(causes.keys());

  /**
   * Returns the position, in the order so far, of the step's latest cause, or -1 if it has no
   * cause.
   */
  function freshness(step: number): number {
    return Math.max(-1, ...(causes[step] ?? []).map((cause) => placeInOrder.get(cause) as number));
  }

  while (left.size > 0) {
    const ready = [...left].filter((step) =>
      causes[step]?.every((cause) => placeInOrder.has(cause)),
    );
    const next = ready.reduce((best, step) => (freshness(step) > freshness(best) ? step : best));
    placeInOrder.set(next, order.push(next) - 1);
    left.delete(next);
  }
  return order;
}
