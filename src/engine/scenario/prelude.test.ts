import { describe, expect, test } from 'vitest';
import { FORMER_CLERKS } from '#protocols/shared/kv/operation';
import { encodeScenario } from './format/encode.ts';
import { decodeScenario } from './format/index.ts';
import { MAX_CLERKS } from './format/limits.ts';
import { createRun, findScenarioError } from './run.ts';
import { digestRun, digestScenario } from './sharing/digests.ts';
import { runToVerdict } from './verdict.ts';

const chooseAtTwo = (value) => [
  { start: { peer: 'S1', seq: 0, value } },
  { deliver: { kind: 'prepare', to: 'S2' } },
  { deliver: { kind: 'promise', from: 'S2' } },
  { deliver: { kind: 'accept', to: 'S2' } },
  { kill: 'S1' },
];

const decode = (prelude, cluster = {}, script = []) =>
  decodeScenario(
    JSON.stringify({
      format: 'paxoscope/1',
      title: 'A prelude',
      cluster: { protocol: 'basic', edition: 3, peers: 3, ...cluster },
      prelude,
      script,
    }),
  );

const PEAR = [
  { start: { peer: 'S3', seq: 0, value: 'pear' } },
  { until: { when: { decided: { seq: 0, peers: 2 } }, within: 1000 } },
];

test('a run begins after its prelude, at time 0 and with nothing in flight', () => {
  const { scenario } = decode(chooseAtTwo('apple'), {}, [
    ...PEAR,
    { expect: { decided: { seq: 0, peers: 2, value: 'apple' } } },
  ]);
  expect(createRun(scenario).initial.world).toMatchObject({ now: 0, sent: 0, wires: [] });
  expect(runToVerdict(scenario).verdict).toBe('pass');
  expect(decodeScenario(encodeScenario(scenario)).scenario).toEqual(scenario);
});

test('bugs and losses apply only after the prelude, and the checks remember its votes', () => {
  const lossy = decode(chooseAtTwo('apple'), { network: { loss: 1 } }).scenario;
  expect(findScenarioError(lossy)).toBeNull();
  expect(createRun(lossy).initial.world.weather.loss).toBe(1);
  const buggy = decode(chooseAtTwo('apple'), { broken: ['keep-own-value'] }, [
    ...PEAR,
    { expect: { violated: 'agreement' } },
  ]);
  const run = createRun(buggy.scenario);
  let snapshot = run.initial;
  while (!run.isFinished(snapshot)) snapshot = run.step(snapshot, run.next(snapshot)).state;
  expect(snapshot.violations.map(({ kind }) => kind)).toContain('outcome');
});

test('a Get may return what a request of the prelude wrote', () => {
  const { scenario } = decode(chooseAtTwo('put("a","1") C31.1'), { clerks: 1 }, [
    { call: { clerk: 'C1', op: 'get', key: 'a', to: ['S2'], wait: 5000 } },
    { expect: { result: { clerk: 'C1', value: '1' }, linearizable: true, safe: true } },
  ]);
  expect(runToVerdict(scenario)).toMatchObject({ verdict: 'pass' });
  expect(FORMER_CLERKS.first).toBeGreaterThan(MAX_CLERKS);
});

test('the digests of a scenario cover its prelude', () => {
  const [apple, pear] = ['apple', 'pear'].map((value) => decode(chooseAtTwo(value)).scenario);
  expect(digestScenario(apple)).not.toBe(digestScenario(pear));
  expect(digestRun(apple)).not.toBe(digestRun(pear));
});

describe('a prelude is refused', () => {
  test.each([
    [{ heal: true }, 'only these verbs'],
    [{ kill: 'S1', at: 5 }, 'takes no time'],
    [{ kill: { peer: 'S1', storage: 'lost' } }, 'cannot lose its disk'],
    [chooseAtTwo('put("a","1") C1.1')[0], 'C31.1 to C99.1'],
    [chooseAtTwo('put("a","1") C31.999999999')[0], 'C31.1 to C99.1'],
  ])('with the step %j', (step, reason) => {
    expect(decode([step])).toMatchObject({
      pointer: '/prelude/0',
      reason: expect.stringContaining(reason),
    });
  });

  test('if it is too long', () => {
    expect(decode(Array(1001).fill({ kill: 'S1' }))).toMatchObject({ pointer: '/prelude' });
  });

  test.each([
    [[{ kill: 'S1' }, { kill: 'S1' }], {}, '/prelude/1'],
    [[{ deliver: { kind: 'promise' } }], {}, '/prelude/0'],
    [[{ fire: { peer: 'S1', timer: 'poll' } }], {}, '/prelude/0'],
    [[{ propose: { peer: 'S1', value: 'x' } }], {}, '/prelude/0'],
    [[], { protocol: 'pmmc' }, '/prelude'],
  ])('if %j cannot happen in %j', (prelude, cluster, pointer) => {
    expect(findScenarioError(decode(prelude, cluster).scenario)).toMatchObject({ pointer });
  });
});
