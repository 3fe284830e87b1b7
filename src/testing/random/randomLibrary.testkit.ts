import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { createRun, type Snapshot } from '#engine/scenario/run';
import { forEachEntry, getAt } from '#lib/intMap';
import type { ClusterEvent } from '#protocols/api/world';
import { getEventInstance } from '#protocols/basic/adapter/getEventInstance';
import type { BasicServerState } from '#protocols/basic/adapter/types';
import type { PaxosInstance } from '#protocols/basic/index';
import { getInstanceStatus } from '#protocols/basic/peer';
import type { InstanceStatus } from '#protocols/shared/slotStatus';
import {
  done,
  scenario,
  start,
  type UntimedClusterEvent,
} from '../engine/scenario/cluster.testkit.ts';
import {
  arbitraryNetwork,
  arbitraryTurn,
  CheckedWalk,
  COMMON_USER_VERBS,
  type Effort,
  getUserAction,
  pickItem,
  type RandomTurn,
  repeatVerb,
  type StepResult,
} from './randomRun.testkit.ts';

// Random clusters, network conditions and user actions. After healing, every open instance must be
// decided.

const QUIET = [200_000, 30_000] as const;

const VERBS = [...repeatVerb(3, 'start' as const), 'done' as const, ...COMMON_USER_VERBS];

const plan = fc.record({
  peers: fc.integer({ min: 1, max: 9 }),
  seed: fc.nat(),
  network: arbitraryNetwork([1, 200], 0.4),
  turns: fc.array(arbitraryTurn(VERBS, 8), { minLength: 10, maxLength: 60 }),
});

/** Returns the user action for one random turn, or null if the action has no target. */
function getAction(
  { world }: Snapshot,
  turn: RandomTurn<(typeof VERBS)[number]>,
): UntimedClusterEvent | null {
  const { verb, pick, other } = turn;
  if (verb !== 'start' && verb !== 'done') return getUserAction(world, { ...turn, verb });
  const up = pickItem(
    world.nodes.filter(({ status }) => status === 'up'),
    pick,
  );
  if (!up) return null;
  return verb === 'start'
    ? start(up.address, other % 6, `${pick}`)
    : done(up.address, (other % 6) - 1);
}

/** Returns each server's address and its basic Paxos state, which is null if the server is down. */
const peersOf = ({ world }: Snapshot) =>
  world.nodes.map(({ address, state }) => ({ address, peer: state as BasicServerState | null }));

/**
 * A random run of the Paxos library that also checks agreement, validity and Min at every step,
 * independently of `src/engine/safety`.
 */
class LibraryWalk extends CheckedWalk {
  private readonly proposed = new Map<number, Set<string>>();
  private readonly decided = new Map<number, string>();

  override act(action: UntimedClusterEvent): void {
    if (action.type === 'call' && action.request.type === 'start') {
      const { seq, value } = action.request;
      this.proposed.set(seq, (this.proposed.get(seq) ?? new Set()).add(value));
    }
    super.act(action);
  }

  protected override check(
    _before: Snapshot,
    event: ClusterEvent,
    { state, record }: StepResult,
  ): void {
    const peer = record.node === null ? null : peersOf(state)[record.node - 1]?.peer;
    if (!peer) return;
    const seq = getEventInstance({ event, outcome: record });
    if (seq !== null) this.noteDecision(seq, getInstanceStatus(peer, seq));
    if (peer.min > 1 + Math.min(...state.facts.done)) throw new Error(`Min ${peer.min} is too far`);
  }

  /** Records a server's decision, and throws if it violates agreement or validity. */
  private noteDecision(seq: number, status: InstanceStatus): void {
    if (status.fate !== 'decided') return;
    if (!this.proposed.get(seq)?.has(status.value))
      throw new Error(`nobody proposed ${status.value}`);
    const known = this.decided.get(seq) ?? status.value;
    if (status.value !== known) throw new Error(`${seq}: both ${known} and ${status.value}`);
    this.decided.set(seq, status.value);
  }

  /** Lists the proposers that are still active, each as server and instance, such as "S1 0". */
  roleActivity(): string[] {
    return peersOf(this.snapshot).flatMap(({ address, peer }) => {
      const driven: string[] = [];
      if (peer) {
        forEachEntry(peer.instances, ({ proposer }: PaxosInstance, seq) => {
          if (!['idle', 'decided'].includes(proposer.value)) driven.push(`S${address} ${seq}`);
        });
      }
      return driven;
    });
  }

  /**
   * Repairs all faults, and then starts one new instance on each server, which spreads that
   * server's Done to all the others.
   */
  override heal(): void {
    super.heal();
    for (const { address } of this.snapshot.world.nodes)
      this.act(start(address, 100 + address, 'new'));
  }
}

export function testLibrary(effort: Effort): void {
  test.each([
    ['as first released', {}],
    ['of edition 3', { edition: 3 }],
    ['that tell decisions until answered', { announce: 'until-answered' }],
    ['that tell what all are done with', { tellDone: 'all' }],
  ])('random runs %s: safe at every step, pure, and live once healed', async (_name, settings) => {
    let [steps, competed, forgot] = [0, 0, 0];
    await fc.assert(
      fc.property(plan, ({ turns, ...cluster }) => {
        const walk = new LibraryWalk(createRun(scenario([], { ...cluster, ...settings })));
        for (const turn of turns) {
          walk.rest(turn.rest);
          const action = getAction(walk.snapshot, turn);
          if (action) walk.act(action);
        }
        walk.heal();
        const driven = walk.roleActivity();
        walk.untilQuiet(...QUIET);
        steps += walk.steps;
        expect(walk.roleActivity()).toEqual([]);
        const nodes = peersOf(walk.snapshot);
        for (const line of driven) {
          const [server, seq] = [Number(line[1]), Number(line.slice(3))];
          const peer = nodes[server - 1]?.peer;
          expect(peer && getInstanceStatus(peer, seq).fate).not.toBe('pending');
        }
        for (const { peer } of nodes)
          for (const { address } of nodes)
            expect(peer && getInstanceStatus(peer, 100 + address)).toEqual({
              fate: 'decided',
              value: 'new',
            });
        // Counters that show the runs were not trivial.
        for (let seq = 0; seq < 6; seq++) {
          const facts = getAt(walk.snapshot.facts.instances, seq);
          if (facts && facts.ballots.length > 1) competed++;
        }
        if (nodes.some(({ peer }) => peer && peer.min > 0)) forgot++;
      }),
      effort.runs(200),
    );
    effort.expectAtLeast(steps, 10_000);
    effort.expectAtLeast(competed, 20);
    effort.expectAtLeast(forgot, 2);
  });
}
