import { range } from 'd3-array';
import { expect, test } from 'vitest';
import { getSlotFacts } from '#engine/safety/recordFacts';
import { resolveSlideOptions } from '#engine/session/lesson/slideOptions';
import { openTestSandbox } from '#testing/engine/session/sandbox.testkit';
import { toPlainText } from '../types.ts';
import { buildClusterModel } from './clusterModel.ts';

const MOMENTS = {
  start: () => true,
  promised: ({ world }) => world.wires.some(({ message }) => message.kind === 'accept'),
  chosen: ({ facts }) => getSlotFacts(facts, 0).chosen.length > 0,
};

/** The marks of a slide that outlines the first servers, at one moment of S1's first round. */
function getMarks(peers, members, moment, options = {}) {
  const { session, state } = openTestSandbox({ protocol: 'basic', peers });
  const call = { op: 'put', key: 'a', value: 'x', servers: [1] };
  session.actions.perform({ type: 'call', node: 101, request: { type: 'call', call } }, '');
  for (let step = 0; step < 50 && !MOMENTS[moment](state().snapshot); step++)
    session.playback.step();
  const { scenario, snapshot, preferences } = state();
  const { quorums, chosen } = buildClusterModel({
    scenario,
    snapshot,
    preferences,
    slot: 0,
    slide: resolveSlideOptions(scenario, { slide: 0 }),
    messages: [],
    quorums: [range(1, members + 1)],
    getMessageName: () => '',
    ...options,
  });
  return [...quorums, ...chosen].map(({ label }) => toPlainText([label]));
}

test.each([
  [3, 1, 'quorum: S1'],
  [3, 2, 'majority: S1, S2'],
  [4, 2, 'quorum: S1, S2'],
  [4, 3, 'majority: S1, S2, S3'],
  [5, 2, 'quorum: S1, S2'],
  [5, 3, 'majority: S1, S2, S3'],
])('of %i servers, %i are a “%s”', (peers, members, label) => {
  expect(getMarks(peers, members, 'start')).toEqual([label]);
});

test.each([
  ['promised', 2, {}, ['2 of 3 promised']],
  ['promised', 2, { isQuestionOpen: true }, ['majority: S1, S2']],
  ['chosen', 2, {}, ['★ a=x is chosen 2 of 3 accepted it']],
  ['chosen', 1, {}, ['1 of 3 accepted', '★ a=x is chosen in instance 0']],
  ['chosen', 2, { slide: undefined }, ['2 of 3 accepted', '★ a=x is chosen']],
])('once %s, %i of three servers with %j are marked %j', (moment, members, options, labels) => {
  expect(getMarks(3, members, moment, options)).toEqual(labels);
});
