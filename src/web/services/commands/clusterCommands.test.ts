import { describe, expect, test } from 'vitest';
import { decodeScenario } from '#engine/scenario/format/index';
import { getActiveLeaders } from '#engine/snapshot/leaderView';
import { playToEnd } from '#testing/engine/branch.testkit';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { createTestSession } from '#testing/engine/session/session.testkit';
import { SANDBOX_CLICKS } from '../clicks/clickActions.ts';
import { SERVER_COMMANDS } from './clusterCommands.ts';
import { callPropose } from './serverCalls.ts';

const check = (peer: string) => ({ fire: { peer, timer: 'heartbeatCheck' } });
const deliver = (kind: string, from: string, to: string) => ({ deliver: { kind, from, to } });
const elected = [check('S1'), check('S1'), deliver('p1a', 'S1', 'S2'), deliver('p1b', 'S2', 'S1')];

/** The protocol-specific commands that are enabled for a server. */
function possible(server: number, script: readonly unknown[], cluster: object = {}): string[] {
  const { snapshot } = playToEnd(script, cluster);
  const ids = ['start', 'done', 'propose', 'heartbeatCheck', 'heartbeat', 'backoff'];
  return SERVER_COMMANDS.filter(
    ({ id, isEnabled: isPossible }) => ids.includes(id) && isPossible(snapshot, server),
  ).map(({ id }) => id);
}

const LIBRARY = { protocol: 'basic' };
const started = { start: { peer: 'S1', seq: 0, value: 'x' } };

describe('server commands', () => {
  test('Start and Done belong to basic Paxos', () => {
    expect(possible(1, [started], LIBRARY)).toEqual(['start', 'done']);
    expect(possible(1, [started, { kill: 'S1' }], LIBRARY)).toEqual([]);
  });

  test('a follower takes a proposal, which it drops, and its check can fire', () => {
    expect(possible(2, elected)).toEqual(['propose', 'heartbeatCheck']);
    expect(possible(2, [...elected, { kill: 'S2' }])).toEqual([]);
    expect(possible(2, [...elected, { pause: 'S2' }])).toEqual([]);
  });

  test('a leader has no heartbeat check, but can send heartbeats', () => {
    expect(possible(1, elected)).toEqual(['propose', 'heartbeat']);
  });

  test('a preempted server’s backoff can be ended', () => {
    const rival = [check('S3'), check('S3'), deliver('p1a', 'S3', 'S1')];
    expect(possible(1, [...elected, ...rival], { preemption: 'backoff' })).toEqual([
      'propose',
      'backoff',
    ]);
  });
});

describe('manual actions in a leader-based cluster', () => {
  function sessionWith(script: readonly unknown[]) {
    const cluster = { protocol: 'multi', peers: 3, delivery: 'manual' };
    const file = { format: 'paxoscope/1', title: 'A test', cluster, script };
    const decoded = decodeScenario(JSON.stringify(file));
    if (!decoded.ok) throw new Error(decoded.reason);
    return createTestSession(decoded.scenario);
  }

  test('two checks make a server run for leader', () => {
    const { session, state } = sessionWith([]);
    const fire = SERVER_COMMANDS.find(({ id }) => id === 'heartbeatCheck');
    fire?.perform(session, 2);
    expect(state().toast?.text).toBe('The heartbeat check of S2 fires.');
    expect(state().snapshot.world.wires).toEqual([]);
    fire?.perform(session, 2);
    expect(state().snapshot.world.wires.map(({ message }) => message.kind)).toEqual(['p1a', 'p1a']);
  });

  test('a proposal is taken by the leader, with a value', () => {
    const { session, state } = sessionWith(elected);
    session.playback.goToEnd();
    expect(getActiveLeaders(state().snapshot)).toEqual([1]);
    expect(callPropose(session, 1, '  ')).toBe('A value is missing.');
    expect(callPropose(session, 1, 'x'.repeat(201))).toContain('at most 200');
    expect(callPropose(session, 1, ' pear ')).toBeNull();
    const asked = state().snapshot.world.wires.map(({ message }) => message);
    expect(asked).toContainEqual(expect.objectContaining({ kind: 'p2a', slot: 1, value: 'pear' }));
  });
});

test('a proposer without replies retries when its timer is fired manually', () => {
  const cluster = { protocol: 'basic', peers: 3, delivery: 'manual', edition: 2 };
  const file = { format: 'paxoscope/1', title: 'A test', cluster, script: [started] };
  const decoded = decodeScenario(JSON.stringify(file));
  if (!decoded.ok) throw new Error(decoded.reason);
  const { session, state } = createTestSession(decoded.scenario);
  const retry = SERVER_COMMANDS.find(({ id }) => id === 'retry');
  expect(retry?.isEnabled(state().snapshot, 1)).toBe(false);
  session.playback.goToEnd();
  expect([1, 2].map((server) => retry?.isEnabled(state().snapshot, server))).toEqual([true, false]);
  retry?.perform(session, 1);
  expect(state().toast?.text).toBe('The retry timer of S1 for instance 0 fires.');
  expect(state().snapshot.world.wires.map(({ message }) => message)).toContainEqual(
    expect.objectContaining({ kind: 'prepare', ballot: { round: 2, server: 1 } }),
  );
  expect(state().snapshot.world.now).toBeGreaterThan(0);
});

test.each([
  ['request', 'request a=x, C1 to S1'],
  ['reply', 'reply to a=x, S1 to C1'],
])('a toast names a %s by its operation', (kind, name) => {
  const { session, state, call, rest } = openRun({});
  function click() {
    const message = state().trace.messages.find((one) => one.message.kind === kind);
    SANDBOX_CLICKS.atPastMessage(session.record, message).perform(session);
    return state().toast.text;
  }
  call();
  rest();
  expect(click()).toBe(`Dropped ${name}.`);
  expect(click()).toBe(`Let ${name} arrive.`);
});
