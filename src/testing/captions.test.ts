import { range } from 'd3-array';
import { expect, test } from 'vitest';
import {
  createExperimentScenario,
  getExperiments,
  playExperiment,
} from '#engine/session/experiments/experiments';
import { applyRemedy } from '#engine/session/playback/userActions';
import {
  beginBallot,
  createNetworkScenario,
  handleMessage,
} from '#engine/session/sandbox/networkRun';
import { listPresets, readEntries } from '#engine/session/sandbox/timeoutForm';
import { getHoldUp } from '#engine/session/views/holdUp';
import { getNextBallot, listWaitingMessages } from '#engine/snapshot/singleValue';
import { getTimeouts } from '#engine/snapshot/timeouts';
import {
  anyOf,
  asText,
  endsWith,
  inOrder,
  listFullPatterns,
  says,
  wholeCaption,
} from './captions.testkit.ts';
import { openRun } from './engine/narration/clicks.testkit.ts';
import { createRandomLogScenario } from './engine/randomLogs.testkit.ts';
import { openBusySandbox } from './engine/session/busySandbox.testkit.ts';

// Each of these actions does something to a run, and may return the captions that it passed.
const act = (event) => (run) => run.act(event);
const crash = (node) => act({ type: 'crash', node });
const restart = (node) => act({ type: 'restart', node });
const put = (run) => run.call();
const finish = (run) => run.goByPhase().map(({ caption }) => caption);
const start = (node, seq, value) => (run) =>
  run.act({ type: 'call', node, request: { type: 'start', seq, value } });
const done = (node, seq) => (run) =>
  run.act({ type: 'call', node, request: { type: 'done', seq } });
const status = (server, seq) => (run) => run.session.callStatus({ server, seq });
const look = () => [];
const stepUntil = (kind) => (run) => {
  const isInFlight = () =>
    run.state().snapshot.world.wires.some((one) => one.message.kind === kind);
  for (let count = 0; count < 100 && !isInFlight(); count++) run.step();
};
/** Acts on the latest message of a kind, as soon as one is in flight. */
const onMessage = (type) => (kind) => (run) => {
  stepUntil(kind)(run);
  const { id } = run.state().snapshot.world.wires.findLast((one) => one.message.kind === kind);
  run.act({ type, wire: id });
};
const [drop, duplicate, hold] = ['drop', 'duplicate', 'hold'].map(onMessage);
const release = (run) => run.act({ type: 'release', wire: run.state().snapshot.world.held[0].id });
const partition = (...groups) => act({ type: 'partition', groups });
const cut = (from, to) => act({ type: 'cut', link: { from, to } });
const get = (run) => run.call(0, 'get', '');
const rest = (run) => void run.rest();
const play = (run) => {
  run.session.playback.autoplay();
  return run.playOut().map(({ text }) => text);
};
const listEventSentences = (run) => {
  const { headline, details = [] } = run.state().narration ?? {};
  return [headline, ...details.map(({ text }) => text)];
};
const stepByEvent = (run) =>
  range(40).flatMap(() => {
    run.step();
    return listEventSentences(run);
  });
const experiment = (id) => (run) => {
  const { cluster } = run.state().scenario;
  const found = getExperiments(cluster.protocol).find((one) => one.id === id);
  playExperiment(run.session, createExperimentScenario(found, cluster));
  run.session.playback.pause();
};
const preset = (label) => (run) => {
  const { protocol, world } = run.state().snapshot;
  const presets = listPresets(getTimeouts(protocol, world.timerMs), 20);
  const timerMs = readEntries(presets.find((one) => one.label === label).entries);
  run.act({ type: 'timeouts', timerMs });
};
const takeRemedy = (run) => void applyRemedy(run.session.actions, getHoldUp(run.state()).remedy);
const setUpLog = (run) => void run.session.open(createRandomLogScenario('basic', 0), null);
const beTheNetwork = (run) => void run.session.open(createNetworkScenario(3), null);
const propose = (server) => (run) =>
  void beginBallot(run.session, getNextBallot(run.state().snapshot, server));
const deliverAll = (kinds) => (run) => {
  const captions = [];
  const findWaiting = () =>
    listWaitingMessages(run.state().snapshot).find(({ message }) => kinds.test(message.kind));
  for (let message = findWaiting(); message; message = findWaiting()) {
    handleMessage(run.session, 'deliver', message.id);
    captions.push(run.caption());
  }
  return captions;
};
const openFirstRound = (run) => {
  run.session.choosePicture('instances');
  const round = { slot: 0, lastStep: run.state().eventIndex };
  run.session.lookAt({ round, showsMessages: true });
  return [run.caption()];
};

/** Together, these runs must say every wording of the kit. */
const RUNS = [
  [{}, put, finish, put, finish, crash(3), put, finish, crash(2), put, finish],
  [{}, crash(3), put, finish, put, finish, put, finish, restart(3), finish],
  [{}, crash(3), ...range(6).flatMap(() => [put, finish]), restart(3), finish, put, finish],
  [{}, put, drop('accept'), finish, openFirstRound],
  [{}, put, drop('reply'), finish],
  [{}, put, stepUntil('prepare'), crash(1), finish],
  [{}, put, stepUntil('accept'), crash(1), finish],
  [{ clerks: 0 }, start(1, 0, 'x'), stepUntil('accepted'), crash(1), start(3, 0, 'y'), finish],
  [
    { clerks: 0 },
    look,
    start(1, 0, 'x'),
    finish,
    status(1, 0),
    start(1, 0, 'y'),
    start(1, 5, 'z'),
    finish,
  ],
  [
    { clerks: 0 },
    done(1, 0),
    done(2, 0),
    start(1, 1, 'x'),
    finish,
    done(3, 0),
    start(1, 2, 'y'),
    finish,
  ],
  [{ protocol: 'multi' }, put, finish, put, finish, put, finish, crash(2), put, finish],
  [
    {},
    look,
    get,
    drop('reply'),
    finish,
    put,
    finish,
    get,
    drop('reply'),
    finish,
    crash(1),
    crash(2),
    crash(3),
    put,
    finish,
  ],
  [{}, crash(3), put, finish, restart(3), finish, put, finish],
  [{}, put, (run) => void run.goByPhase(3), crash(2), restart(2), crash(3), rest],
  [{}, put, drop('accept'), crash(1), finish],
  [
    {},
    put,
    finish,
    start(1, 3, 'x'),
    finish,
    start(1, 1, 'no-op'),
    finish,
    start(1, 2, 'no-op'),
    finish,
  ],
  [{}, start(1, 0, 'no-op'), start(1, 1, 'x'), rest],
  [{}, crash(3), partition([1], [2, 3]), put, finish, act({ type: 'heal' })],
  [{}, put, stepUntil('prepare'), crash(1), crash(2)],
  [{}, put, duplicate('prepare'), cut(1, 2), crash(3), stepByEvent],
  [
    { clerks: 0 },
    start(1, 0, 'x'),
    start(1, 0, 'z'),
    start(3, 0, 'y'),
    stepByEvent,
    start(2, 0, 'z'),
  ],
  [{ clerks: 0 }, start(1, 0, 'x'), stepUntil('accepted'), crash(1), start(3, 0, 'y'), stepByEvent],
  [
    { clerks: 0 },
    start(1, 0, 'x'),
    hold('accept'),
    drop('accept'),
    crash(1),
    start(3, 0, 'y'),
    finish,
    release,
    finish,
  ],
  [{}, preset('Shorter than a round trip'), put, play],
  [{}, partition([1, 101], [2, 3]), put, play],
  [{}, put, finish, put, finish, put, finish, start(1, 0, 'z')],
  [{}, setUpLog],
  [{}, beTheNetwork, propose(3), propose(1), deliverAll(/prepare|reject/), deliverAll(/./)],
  [{}, experiment('hole'), play],
  [{}, experiment('garbageCollection'), play],
  [{}, experiment('duel'), play, takeRemedy, play],
  [{ protocol: 'multi' }, look, put, drop('heartbeat'), finish],
  [{ protocol: 'multi' }, crash(1), crash(3), put, finish, restart(1), finish],
  [{ protocol: 'multi' }, cut(1, 2), cut(3, 2), finish],
  [{ protocol: 'multi' }, partition([1, 3, 101], [2]), put, finish],
  [{ protocol: 'multi' }, preset('Heartbeats too slow'), play],
  [{ protocol: 'pmmc' }, preset('Shorter than a round trip'), play],
];

function listCaptions([options, ...actions]) {
  const run = openRun(options);
  return actions.flatMap((action) => {
    const stops = action(run) ?? [];
    const first = [run.caption(), getHoldUp(run.state())?.text, ...listEventSentences(run)];
    if (action !== finish) run.session.playback.showPhaseCaption();
    return [...stops, ...first, run.caption()];
  });
}

function listBusyCaptions() {
  const sandbox = openBusySandbox({}, 1);
  const calm = sandbox.listCaptions(2);
  sandbox.act({ type: 'crash', node: 3 });
  const degraded = sandbox.listCaptions(4);
  sandbox.act({ type: 'restart', node: 3 });
  return [...calm, ...degraded, ...sandbox.listCaptions(3)];
}

test('the narration still says each wording of captions.testkit.ts', { tags: ['slow'] }, () => {
  const shown = new Set([...RUNS.flatMap(listCaptions), ...listBusyCaptions()]);
  // A script marks its bold words with asterisks, which the page does not show.
  const captions = [...shown].filter(Boolean).map((text) => text.replaceAll('**', ''));
  const unsaid = listFullPatterns().filter((one) => !captions.some((text) => one.test(text)));
  expect(unsaid, `These runs say only:\n${captions.join('\n')}\n`).toEqual([]);
});

const ANSWERED = asText(says.answered());

test('a value is matched as text, and a part in brackets only if it is given', () => {
  expect(`a+=x ${ANSWERED}`).toMatch(says.answered({ value: 'a+=x' }));
  expect(`aa=x ${ANSWERED}`).not.toMatch(says.answered({ value: 'a+=x' }));
  expect(`aa=x ${ANSWERED}`).toMatch(says.answered());
  expect(() => says.answered({ server: 'S1' })).toThrow('cannot be filled with: server');
  expect(() => says.crashed()).toThrow('cannot be filled');
});

test('patterns are combined without leaking their alternatives', () => {
  expect('a, then c').toMatch(inOrder(anyOf('a', 'b'), 'c'));
  expect('c, then a').not.toMatch(inOrder(anyOf('a', 'b'), 'c'));
  expect('ac.').toMatch(wholeCaption(/a|b/, 'c'));
  expect('First. ac.').toMatch(endsWith(/a|b/, 'c'));
  expect('ac. More.').not.toMatch(endsWith(/a|b/, 'c'));
  expect('ac. More.').not.toMatch(wholeCaption(/a|b/, 'c'));
});

test('wordings with plain values can be joined into an exact text', () => {
  expect(asText(says.answered({ value: 'a+=x' }), '.')).toBe(`a+=x ${ANSWERED}.`);
  expect(() => asText(says.answered({ value: /a=\w/ }))).toThrow('does not stand for one text');
});
