import { expect, test } from 'vitest';
import { anyOf, inOrder, listFullPatterns, says, wholeCaption } from './captions.testkit.ts';
import { openRun } from './engine/narration/clicks.testkit.ts';
import { openBusySandbox } from './engine/session/busySandbox.testkit.ts';

const crash = (node) => (run) => run.act({ type: 'crash', node });
const restart = (node) => (run) => run.act({ type: 'restart', node });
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
const drop = (kind) => (run) => {
  stepUntil(kind)(run);
  const { id } = run.state().snapshot.world.wires.findLast((one) => one.message.kind === kind);
  run.act({ type: 'drop', wire: id });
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
];

function listCaptions([options, ...actions]) {
  const run = openRun(options);
  return actions.flatMap((action) => {
    const stops = action(run) ?? [];
    if (action !== finish) run.session.playback.showPhaseCaption();
    return [...stops, run.caption()];
  });
}

function listBusyCaptions() {
  const sandbox = openBusySandbox({}, 1);
  const calm = sandbox.listCaptions(2);
  sandbox.act({ type: 'crash', node: 3 });
  sandbox.playRequests(4);
  sandbox.act({ type: 'restart', node: 3 });
  return [...calm, ...sandbox.listCaptions(3)];
}

test('the narration still says each wording of captions.testkit.ts', { tags: ['slow'] }, () => {
  const captions = [...RUNS.flatMap(listCaptions), ...listBusyCaptions()];
  const unsaid = listFullPatterns().filter((one) => !captions.some((text) => one.test(text)));
  expect(unsaid, [...new Set(captions)].join('\n')).toEqual([]);
});

test('a value is matched as text, and a part in brackets only if it is given', () => {
  expect('a+=x succeeded').toMatch(says.answered({ value: 'a+=x' }));
  expect('aa=x succeeded').not.toMatch(says.answered({ value: 'a+=x' }));
  expect('aa=x succeeded').toMatch(says.answered());
  expect(() => says.answered({ server: 'S1' })).toThrow('cannot be filled with: server');
  expect(() => says.crashed()).toThrow('cannot be filled');
});

test('patterns are combined without leaking their alternatives', () => {
  expect('a, then c').toMatch(inOrder(anyOf('a', 'b'), 'c'));
  expect('c, then a').not.toMatch(inOrder(anyOf('a', 'b'), 'c'));
  expect('ac.').toMatch(wholeCaption(/a|b/, 'c'));
  expect('ac. More.').not.toMatch(wholeCaption(/a|b/, 'c'));
});
