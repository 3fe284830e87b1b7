import { describe, expect, test } from 'vitest';
import { PROTOCOLS } from '#protocols/registry/protocols';
import { getBundledScenarios } from '#testing/engine/scenario/bundledScenarios.testkit';
import { scenario } from '#testing/engine/scenario/cluster.testkit';
import type { Scenario } from '../../scenario/format/index.ts';
import { findScenarioError } from '../../scenario/run.ts';
import { runToVerdict } from '../../scenario/verdict.ts';
import { canRunWithProtocol, withProtocol } from './switchProtocol.ts';

const call = { call: { clerk: 'C1', op: 'put', key: 'k', value: '1' } };
const scenarioWith = (...script: readonly unknown[]) => scenario(script, { clerks: 2 });
const isPortable = (one: Scenario) => canRunWithProtocol(one, 'multi');

describe('a script works with every protocol', () => {
  test.each([
    ['clients', call],
    [
      'faults',
      { kill: 'S1' },
      { partition: [['S1'], ['S2', 'S3']] },
      { deaf: ['S2'] },
      { heal: true },
    ],
    ['network conditions and time', { network: { loss: 0.1 } }, { run: 50 }, { note: 'x' }],
    ['what clients see', call, { expect: { result: { clerk: 'C1', value: '1' }, safe: true } }],
    [
      'inside others',
      { until: { when: { not: { waiting: { clerk: 'C1', value: true } } }, within: 9 } },
    ],
  ] as const)('when it uses %s', (_what, ...script) => {
    expect(isPortable(scenarioWith(...script))).toBe(true);
  });

  test.each([
    ['Start', { start: { peer: 'S1', seq: 0, value: 'x' } }],
    ['single messages', call, { run: 1 }, { drop: { kind: 'prepare' } }],
    ['timers', { fire: { peer: 'S1', timer: 'retry' } }],
    ['instances', call, { expect: { decided: { seq: 0, peers: 3 } } }],
    [
      'what was sent',
      call,
      { until: { when: { sent: { kind: 'accept', atLeast: 1 } }, within: 9 } },
    ],
    [
      'such things inside others',
      { never: { all: [{ safe: false }, { not: { any: [{ hole: { peer: 'S1', slot: 1 } }] } }] } },
    ],
    ['a lesson', { say: 'Nobody leads here.' }],
  ] as const)('but not when it uses %s', (_what, ...script) => {
    expect(isPortable(scenarioWith(...script))).toBe(false);
  });

  test('and always with its own', () => {
    expect(
      canRunWithProtocol(scenarioWith({ start: { peer: 'S1', seq: 0, value: 'x' } }), 'basic'),
    ).toBe(true);
  });

  // The other portable scripts pass, or fail for a stated reason: basic Paxos is slower, or returns
  // nothing for appends.
  test.each([
    'd03-no-partition',
    'd04-majority',
    'd06-healed',
    'd07-switch',
    'd13-sequential-unreliable',
  ])('%s, written for a leader, passes without one', (name) => {
    const there = getBundledScenarios('dslabs').load(`${name}.json`);
    expect(canRunWithProtocol(there, 'basic')).toBe(true);
    const { message, verdict } = runToVerdict(
      withProtocol(there, { protocol: 'basic', preemption: 'wait' }),
    );
    expect(message).toBeUndefined();
    expect(verdict).toBe('pass');
  });
});

describe('under another protocol variant', () => {
  const slow = { network: { delay: [60, 150] }, timers: { clerkRetry: 900, heartbeat: 77 } };
  const multi = scenario([call], { protocol: 'multi', clerks: 1, ...slow });
  const basic = scenario([call], { clerks: 1, ...slow });

  test('it runs in the latest edition, and everything else stays', () => {
    const there = withProtocol(multi, { protocol: 'basic', preemption: 'wait' });
    expect(there).toEqual({
      ...multi,
      cluster: { ...multi.cluster, protocol: 'basic', edition: 3, timers: there.cluster.timers },
    });
    expect(findScenarioError(there)).toBeNull();
  });

  test('pre-vote comes in the latest edition; another policy keeps the edition', () => {
    expect(withProtocol(multi, { protocol: 'multi', preemption: 'pre-vote' }).cluster.edition).toBe(
      3,
    );
    expect(withProtocol(multi, { protocol: 'multi', preemption: 'retry' }).cluster.edition).toBe(1);
  });

  test('timers that the file did not set are adapted to its network', () => {
    expect(
      withProtocol(multi, { protocol: 'basic', preemption: 'wait' }).cluster.timers,
    ).toMatchObject({
      retry: 400,
      clerkRetry: 900,
      heartbeat: 77,
    });
    expect(
      withProtocol(basic, { protocol: 'multi', preemption: 'wait' }).cluster.timers,
    ).toMatchObject({
      heartbeat: 77,
      heartbeatCheck: 1000,
      backoff: 500,
    });
    const { timers } = withProtocol(multi, { protocol: 'multi', preemption: 'backoff' }).cluster;
    expect(timers).toEqual({ clerkRetry: 900, heartbeat: 77, backoff: 500 });
  });

  test('and are the protocol’s defaults on the default network', () => {
    const usual = withProtocol(scenario([call], { clerks: 1 }), {
      protocol: 'multi',
      preemption: 'wait',
    });
    expect(usual.cluster.timers).toEqual({
      retry: 40,
      heartbeat: 25,
      heartbeatCheck: 100,
      backoff: 50,
    });
  });

  test('with a leader, clients ask all servers, whichever ones they knew in basic Paxos', () => {
    const known = scenario([{ call: { ...call.call, to: ['S2'] } }, { run: 5 }], { clerks: 1 });
    const [asked, run] = withProtocol(known, { protocol: 'multi', preemption: 'wait' }).script;
    expect(asked).toEqual({ verb: 'call', arg: call.call });
    expect(run).toBe(known.script[1]);
  });

  test('bugs and self-addressed network messages are not carried over', () => {
    const cluster = { protocol: 'multi', broken: ['late-rejections'], toSelf: 'message' };
    const buggy = scenario([{ run: 1 }], cluster);
    const other = withProtocol(buggy, { protocol: 'basic', preemption: 'wait' }).cluster;
    expect([other.broken, other.toSelf]).toEqual([[], 'call']);
    const same = withProtocol(buggy, { protocol: 'multi', preemption: 'retry' }).cluster;
    expect([same.broken, same.toSelf]).toEqual([['late-rejections'], 'message']);
  });

  test('the same variant gives the same scenario', () => {
    expect(withProtocol(multi, { protocol: 'multi', preemption: 'wait' })).toBe(multi);
    expect(withProtocol(basic, { protocol: 'basic', preemption: 'retry' })).toBe(basic);
  });
});

test.each(PROTOCOLS.map(({ name, firstLesson }) => [name, firstLesson] as const))(
  'a lesson exists for %s: %s',
  (protocol, id) => {
    const [folder, name] = id.includes('/') ? id.split('/') : ['.', id];
    expect(getBundledScenarios(folder as string).load(`${name}.json`).cluster.protocol).toBe(
      protocol,
    );
  },
);
