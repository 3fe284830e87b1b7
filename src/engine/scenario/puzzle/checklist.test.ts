import { expect, test } from 'vitest';
import { renderPhrase } from '#protocols/shared/phrase';
import { loadBundled } from '#testing/engine/scenario/catalogue.testkit';
import { scenarioToJson } from '../format/encode.ts';
import { decodeScenario } from '../format/index.ts';
import { createRun } from '../run.ts';
import { checkItems } from './checklist.ts';
import { describeFinding } from './describeFinding.ts';
import file from './ownPuzzle.json';
import { getTimeBounds, searchPuzzle } from './searchPuzzle.ts';

const decode = (challenge, rest = {}) =>
  decodeScenario(
    JSON.stringify({ ...file, ...rest, challenge: { ...file.challenge, ...challenge } }),
  );

const FIG_TWICE = [0, 1].map((seq) => ({ start: { peer: 'S1', seq, value: 'fig' } }));
const BASIC = { script: FIG_TWICE };
const { cluster, script } = scenarioToJson(loadBundled('puzzles/two-leaders'));
const MULTI = { cluster, script };

test.each([
  [BASIC, { chosen: { value: 'fig', times: 2 } }, true],
  [BASIC, { chosen: { value: 'fig', times: 3 } }, 'it is chosen in 2 instances'],
  [BASIC, { chosen: { value: null } }, 'only fig is chosen'],
  [BASIC, { chosen: { slot: 0, ballot: '1.S1' } }, true],
  [BASIC, { chosen: { slot: 0, ballot: '2.S1' } }, 'nobody accepted it in 2.S1'],
  [BASIC, { chosen: { slot: 2, value: 'fig' } }, 'nobody accepted it'],
  [BASIC, { not: { chosen: { slot: 1, value: 'fig' } } }, 'S1, S2 and S3 accepted it in 1.S1'],
  [BASIC, { began: { ballot: '1.S1' } }, true],
  [BASIC, { began: { seq: 2, ballot: '1.S1' } }, 'S1 began no ballot'],
  [BASIC, { issued: { peer: 'S1', seq: 1, value: 'fig' } }, true],
  [BASIC, { issued: { peer: 'S1', seq: 1, value: null } }, 'S1 proposed fig'],
  [BASIC, { issued: { peer: 'S2', seq: 1, value: 'fig' } }, 'S2 only learned fig'],
  [BASIC, { learned: { peer: 'S2', seq: 1 } }, true],
  [BASIC, { learned: { peer: 'S2', seq: 1, value: 'plum' } }, 'S2 learned fig'],
  [BASIC, { learned: { peer: 'S2', seq: 2 } }, 'S2 learned nothing there'],
  [BASIC, { sent: { kind: 'prepare', atLeast: 5 } }, '4 prepare messages were sent'],
  [BASIC, { chosen: { slot: 0 }, safe: false }, null],
  [MULTI, { began: { ballot: '1.S2' } }, true],
  [MULTI, { began: { ballot: '2.S2' } }, 'S2’s last ballot is 1.S2'],
])('item %# is met, or says what its condition found', (rest, when, expected) => {
  const { scenario } = decode({ checklist: [{ text: 'An item', when }] }, rest);
  // A link carries the encoded scenario.
  expect(decodeScenario(JSON.stringify(scenarioToJson(scenario))).scenario).toEqual(scenario);
  const run = createRun(scenario);
  const [untouched] = searchPuzzle(run, 0, getTimeBounds(run));
  const [item] = checkItems(run, untouched.playToHorizon());
  const finding = describeFinding(item);
  expect(item.isMet || (finding && renderPhrase(finding))).toBe(expected);
});

const item = (when) => ({ checklist: [{ text: 'An item', when }] });

test.each([
  [{ goal: { safe: true } }, {}, '/challenge'],
  [{ checklist: undefined }, {}, '/challenge'],
  [{ checklist: [] }, {}, '/challenge/checklist'],
  [{ allow: ['drop', 'hold'] }, {}, '/challenge/allow/1'],
  [{ solution: [] }, {}, '/challenge/solution'],
  [{}, { script: [{ say: 'Hello.' }] }, '/script'],
  [item({ learned: { peer: 'S4', seq: 0 } }), {}, '/challenge/checklist/0/when/learned/peer'],
  [item({ chosen: { slot: 0, times: 2 } }), {}, '/challenge/checklist/0/when/chosen'],
])('a puzzle with %j and %j is refused at %s', (challenge, rest, pointer) => {
  expect(decode(challenge, rest)).toMatchObject({ ok: false, pointer });
});

test.each(['partition', 'crash', 7])('a puzzle that allows %j is told its two moves', (move) => {
  expect(decode({ allow: ['drop', move] })).toEqual({
    ok: false,
    pointer: '/challenge/allow/1',
    reason: 'a puzzle allows only "drop" and "kill"',
  });
});

test('an exercise that allows an unknown action is told all actions', () => {
  const exercise = { checklist: undefined, goal: { safe: false }, allow: ['crash'] };
  expect(decode(exercise).reason).toMatch(/^expected an action: .*partition/);
});
