import { describe, expect, test } from 'vitest';
import { scenario } from '#testing/engine/scenario/cluster.testkit';
import { decodeScenario } from './decode.ts';
import { encodeScenario, scenarioToJson } from './encode.ts';

const QUESTION = { question: 'Q?', options: ['a', 'b'], answer: 0, because: 'So.' };

const KEYS = {
  point: [{ sent: { kind: 'prepare', to: 'S2', nth: 2 } }, { quorum: ['S1', 'S2'] }],
  draw: ['timers', 'store'],
  hide: ['past', { kind: 'decided', from: 'S1' }, { labels: { seq: 0 } }],
};

describe.each([
  ['say', { text: 'Look.' }],
  ['ask', QUESTION],
])('the drawing keys of %s', (verb, texts) => {
  const load = (keys: object) => scenario([{ [verb]: { ...texts, ...keys } }]);

  test.each(Object.entries(KEYS))('%s is read and written back', (key, value) => {
    const lesson = load({ [key]: value });
    expect(lesson.script[0]?.arg).toEqual({ ...texts, [key]: value });
    expect(scenarioToJson(lesson).script).toEqual([{ [verb]: { ...texts, [key]: value } }]);
    expect(decodeScenario(encodeScenario(lesson))).toEqual({ ok: true, scenario: lesson });
  });

  test('a sent message is the latest by default', () => {
    const lesson = load({ point: [{ sent: { kind: 'accept' } }] });
    expect(lesson.script[0]?.arg).toMatchObject({ point: [{ sent: { kind: 'accept', nth: 1 } }] });
  });

  test.each([
    [{ draw: 'timers' }, '/draw: expected a list, such as ["timers", "store"], found "timers"'],
    [{ draw: ['Timers'] }, '/draw/0: expected one of heartbeats, timers,'],
    [{ hide: ['store'] }, '/hide/0: expected one of dropped, timers,'],
    [{ hide: [{ kind: 'vote' }] }, '/hide/0/kind: expected'],
    [{ hide: [{ kind: 'accept', nth: 2 }] }, '/hide/0: expected one of dropped, timers,'],
    [{ hide: [{ labels: { from: 'S4' } }] }, '/hide/0/labels/from: the cluster has no S4'],
    [{ hide: [{ from: 'S4' }] }, '/hide/0/from: the cluster has no S4'],
    [{ hides: ['past'] }, '/hides: unknown key "hides": did you mean "hide"?'],
    [{ point: [{ sent: { to: 'C1' } }] }, '/point/0/sent/to: the cluster has no C1'],
    [{ point: [{ sent: { nth: 0 } }] }, '/point/0/sent/nth: expected'],
    [{ point: [{ arrow: {} }] }, '/point/0: expected {"server": "S1"}'],
  ])('%j is refused', (keys, error) => {
    expect(() => load(keys)).toThrow(`/script/0/${verb}${error}`);
  });

  test('take the counter of a repeat', () => {
    const keys = {
      point: [{ sent: { seq: '$i', nth: '=$i+1' } }],
      hide: [{ seq: '=$i*2' }],
    };
    const script = [{ [verb]: { ...texts, ...keys } }];
    expect(scenario([{ repeat: { times: 3, as: 'i', script } }]).script[2]?.arg).toMatchObject({
      point: [{ sent: { seq: 2, nth: 3 } }],
      hide: [{ seq: 4 }],
    });
  });
});

test('a question cannot point at a missing server, but released slides that do still open', () => {
  for (const target of [{ server: 'S4' }, { quorum: ['S1', 'S4'] }]) {
    const point = [target];
    expect(() => scenario([{ ask: { ...QUESTION, point } }])).toThrow('the cluster has no S4');
    expect(scenario([{ say: { text: 'Look.', point } }]).script).toHaveLength(1);
  }
});

test('a question’s empty lists are kept, because they clear the keys of its slide', () => {
  const ask = { ...QUESTION, point: [], draw: [], hide: [] };
  expect(scenarioToJson(scenario([{ ask }])).script).toEqual([{ ask }]);
});

test('a counter may be the whole of a note or a reason', () => {
  const script = [
    { say: { text: '$i', notes: '$i' } },
    { ask: { ...QUESTION, reasons: ['', '$i'] } },
  ];
  expect(scenario([{ repeat: { times: 1, as: 'i', script } }]).script).toMatchObject([
    { arg: { notes: '0' } },
    { arg: { reasons: ['', '0'] } },
  ]);
});

describe('the key machines', () => {
  const load = (machines: unknown) => scenario([{ say: { text: 'Look.', machines } }]);

  test('is read and written back', () => {
    expect(scenarioToJson(load('S2')).script).toEqual([{ say: { text: 'Look.', machines: 'S2' } }]);
  });

  test.each([
    ['S4', 'the cluster has no S4'],
    ['C1', 'expected'],
    [true, 'expected'],
  ])('%j is refused', (machines, error) => {
    expect(() => load(machines)).toThrow(`/script/0/say/machines: ${error}`);
  });
});
