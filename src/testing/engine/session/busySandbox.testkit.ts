import { expect } from 'vitest';
import type { NewRunOptions } from '#engine/session/sandbox/newRun';
import { getReplicaViews } from '#engine/snapshot/keyValue';
import type { ClusterCall } from '#protocols/api/world';
import { getMessageCategory } from '#protocols/registry/messages';
import type { UntimedEvent } from '#simulator/events';
import { openTestSandbox } from './sandbox.testkit.ts';

export const FRAMES_PER_SECOND = 20;

export function openBusySandbox(options: Partial<NewRunOptions> = {}, speed = 0.1) {
  const sandbox = openTestSandbox(options);
  const { session, state, frames } = sandbox;
  const calls = () => state().snapshot.facts.calls;

  function act(action: UntimedEvent<ClusterCall>): void {
    expect(session.actions.perform(action, '')).toBe(true);
  }

  /**
   * Plays frames until `isReached` returns true, and returns the number of frames that this took.
   */
  function playUntil(isReached: () => boolean, onFrame = (): unknown => null): number {
    let count = 0;
    for (; !isReached(); count++) {
      if (count > 5000) throw new Error(`Stuck at: ${sandbox.caption()}`);
      frames(1);
      onFrame();
    }
    return count;
  }

  function playRequests(count: number, onFrame?: () => unknown): number {
    const wanted = calls().length + count;
    return playUntil(() => calls().length >= wanted, onFrame);
  }

  /**
   * Plays until `count` more requests have been sent, and returns the captions shown along the way.
   */
  function listCaptions(count: number): string[] {
    const shown = [sandbox.caption()];
    playRequests(count, () => shown.at(-1) === sandbox.caption() || shown.push(sandbox.caption()));
    return shown;
  }

  /** Plays until a message of this category is in flight, and returns its id. */
  function awaitMessage(category: string): number {
    const find = () =>
      state().snapshot.world.wires.find(({ message }) => getMessageCategory(message) === category);
    playUntil(() => find() !== undefined);
    return find().id;
  }

  /**
   * Expects the cluster to recover while requests keep coming. All replicas must reach equal
   * stores, at a slot beyond any that has been applied so far.
   */
  function expectRecovery(): void {
    const replicas = () => getReplicaViews(state().snapshot);
    const highest = Math.max(...replicas().map(({ applied }) => applied));
    playUntil(() =>
      replicas().every(({ applied }, _, [first]) => applied > highest && applied === first.applied),
    );
    for (const { entries } of replicas()) expect(entries).toEqual(replicas()[0].entries);
    expect(state().snapshot.violations).toEqual([]);
    expect(state().keepsSending).toBe(true);
  }

  session.playback.setSpeed(speed);
  session.playback.setKeepSending(true);
  return {
    ...sandbox,
    calls,
    act,
    playUntil,
    playRequests,
    listCaptions,
    awaitMessage,
    expectRecovery,
  };
}
