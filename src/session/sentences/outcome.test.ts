import { range } from 'd3-array';
import { expect, test } from 'vitest';
import { makeTwoHoles } from '../../diagram-models/columns/contests.testkit';
import { NO_OP } from '../../paxos/value';
import { getSlotFacts } from '../../protocol-api/historyVariables';
import { getText } from '../../ui/diagrams/timeline/model';
import { choosePicture } from '../facts/choosePicture';
import { buildPicture, openRun } from '../facts/clicks.testkit';
import { getLeaders } from '../snapshot/requestOutlook';
import { getCaptionSubject } from '../views/subject';
import { findFalseSentences, observeRun } from './claims/outcome.testkit';

const getWorld = (run) => run.state().snapshot.world;
const start = (run, node, value, seq = 0) =>
  run.act({ type: 'call', node, request: { type: 'start', seq, value } });

/** Steps to the end, and returns the closing caption once its claims are checked. */
function close(run) {
  run.goByPhase();
  const caption = run.caption();
  const observed = observeRun(run, () => run.state().snapshot.facts.calls.at(-1).returnedAt);
  expect(findFalseSentences(caption, observed), caption).toEqual([]);
  return caption;
}

function waitForMessages(run, kind) {
  const list = () => getWorld(run).wires.filter(({ message }) => message.kind === kind);
  for (let i = 0; i < 100 && list().length === 0; i++) run.step();
  return list();
}

test('a Get that was cut off says what it returned, and where it went', { tags: ['slow'] }, () => {
  const run = openRun({ clerks: 2 });
  run.call();
  run.goByPhase();
  run.act({
    type: 'partition',
    groups: [
      [3, 101],
      [1, 2, 102],
    ],
  });
  const call = { op: 'get', key: 'a', value: '', servers: [3] };
  run.act({ type: 'call', node: 101, request: { type: 'call', call } });
  run.goByPhase(2);
  run.call(1, 'put', 'y');
  run.goByPhase();
  expect(close(run)).toBe(
    'a=y was chosen in instance 1, in ballot 1.S2. get a lost because S3 was cut off from the majority; C1 is still waiting.',
  );
  run.act({ type: 'heal' });
  expect(close(run)).toBe(
    'a=y was chosen in instance 1, in ballot 1.S2. get a lost and moved to instance 2 because S3 was cut off from the majority; C1’s Get returned y.',
  );
});

test.each([
  ['a', 'C1’s Get returned x.'],
  ['b', 'C1’s Get found nothing.'],
])('a Get of %s that met a fault ends with “%s”', (key, result) => {
  const run = openRun({});
  run.call();
  run.goByPhase();
  const call = { op: 'get', key, value: '', servers: [1, 2, 3] };
  run.act({ type: 'call', node: 101, request: { type: 'call', call } });
  run.act({ type: 'drop', wire: waitForMessages(run, 'prepare')[0].id });
  expect(close(run).slice(-result.length)).toBe(result);
});

test('a run that has done harm ends on that, and not on its last routine event', () => {
  const run = openRun({});
  run.act({ type: 'partition', groups: [[1, 2], [3]] });
  start(run, 1, 'A');
  run.goByPhase();
  run.act({ type: 'partition', groups: [[1], [2, 3]] });
  run.act({ type: 'crash', node: 2 });
  run.act({ type: 'restart', node: 2, storage: 'lost' });
  start(run, 3, 'B');
  run.goByPhase();
  expect(run.caption()).toBe(
    'Safety violated: instance 0 has two values, A and B. Rule broken: S2 forgot that it accepted 1.S1.',
  );
});

test('a stale Get says what it returned, and its request is drawn', () => {
  const run = openRun({ protocol: 'multi', clerks: 2 });
  run.act({ type: 'rules', broken: ['local-read'] });
  run.call(0, 'put', '1');
  run.goByPhase();
  run.act({
    type: 'partition',
    groups: [
      [2, 101],
      [1, 3, 102],
    ],
  });
  run.call(1, 'put', '2');
  run.goByPhase();
  run.call(0, 'get', '');
  run.goByPhase();
  expect(run.caption()).toBe(
    'Safety violated: C1’s Get returned 1, which is not linearizable. Rule broken: S2’s reply does not come from the log.',
  );
  const strong = run.layout().model.arrows.filter(({ focus }) => focus !== 'past');
  expect(strong.map(({ category }) => category)).toEqual(['request', 'reply']);
});

test('of two PMMC leaders, the one that got the request chosen took over', () => {
  const run = openRun({ protocol: 'pmmc' });
  run.call();
  for (const { id } of waitForMessages(run, 'p2a')) run.act({ type: 'hold', wire: id });
  for (let i = 0; i < 3; i++) run.act({ type: 'fire', node: 1, timer: 'heartbeatCheck' });
  run.step(10);
  for (const { id } of getWorld(run).held) run.act({ type: 'release', wire: id });
  run.step(7);
  run.act({ type: 'crash', node: 3 });
  expect(close(run)).toBe(
    '2 accepts were delayed, and S1 and S2 rejected the late accepts for 0.S3. S1 took over, S3 crashed, and C1 got its answer.',
  );
  expect(getLeaders(getWorld(run))).toEqual([1, 2]);
  expect(run.layout().columns.columns.at(-1).column.name).toBe('S2 became leader');
  expect(getCaptionSubject(run.state(), run.session.record).server).toBe(1);
});

test('a Get with which its server catches up ends on the instances that it went through', () => {
  const run = openRun({});
  run.act({ type: 'crash', node: 3 });
  for (const value of '123') {
    run.call(0, 'put', value);
    run.goByPhase();
  }
  run.act({ type: 'partition', groups: [[1], [2, 3]] });
  run.act({ type: 'restart', node: 3 });
  const call = { op: 'get', key: 'a', value: '', servers: [3, 1, 2] };
  run.act({ type: 'call', node: 101, request: { type: 'call', call } });
  const pictures = [];
  while (run.goByPhase(1).length > 0) pictures.push(choosePicture(run.state()).picture);
  expect([...new Set(pictures)]).toEqual(['messages', 'instances']);
  expect(close(run)).toBe(
    'S3 was behind, so it first tried get a in instances 0 to 2 and learned their values. C1’s Get returned 3, but S1 is still trying.',
  );
  const { column } = run.layout().columns.columns.find((one) => /catches up/.test(one.column.name));
  expect([getText(column.heading), column.proposer]).toEqual(['get a loses catches up', 3]);
});

test('a command that lost its slot in PMMC says so', () => {
  const run = openRun({ protocol: 'pmmc' });
  run.act({ type: 'call', node: 1, request: { type: 'propose', value: 'X' } });
  run.act({ type: 'call', node: 3, request: { type: 'propose', value: 'Y' } });
  expect(close(run)).toBe('Y was decided in slot 1. X lost slot 1 but was decided in slot 2.');
});

test('promises that are released after the next ballot has begun are said to be ignored', () => {
  const run = openRun({});
  start(run, 1, 'X');
  run.step(2);
  for (const { id } of waitForMessages(run, 'promise')) run.act({ type: 'hold', wire: id });
  run.goByPhase(1);
  for (const { id } of getWorld(run).held) run.act({ type: 'release', wire: id });
  expect(close(run)).toBe(
    '2 promises were delayed. S1 ignored the late promises for 1.S1, and X is chosen.',
  );
});

test('a proposal in a forgotten instance is said to be ignored', () => {
  const run = openRun({});
  for (const value of 'xyz') {
    run.call(0, 'put', value);
    run.goByPhase();
  }
  start(run, 2, 'Z');
  run.rest();
  expect(run.caption()).toBe(
    'S2 ignores Start(0, Z): it has garbage-collected everything below instance 2.',
  );
});

test('a hole’s caption says that the client was answered', () => {
  const run = openRun({});
  run.call();
  run.act({ type: 'drop', wire: waitForMessages(run, 'accept').at(-1).id });
  run.act({ type: 'crash', node: 1 });
  expect(close(run)).toBe(
    'S1’s accept to S3 was dropped, S1 crashed, and C1 retried. a=x was decided in instances 0 and 1 but applied only once, and C1 got its answer.',
  );
});

test('many losers are counted', () => {
  const run = openRun({ peers: 4, clerks: 4 });
  for (const client of range(4)) run.call(client, 'append', 'wxyz'[client]);
  expect(close(run)).toBe(
    'a+=z was chosen in instance 0, in ballot 1.S4. 3 other values lost and moved to later instances; C1, C2, C3 and C4 got their answers.',
  );
});

test('a duplicate that displaced a no-op is told without that no-op', () => {
  const run = openRun({});
  const weather = { ...getWorld(run).weather, delay: [10, 60], loss: 0.3, replyLoss: 0.3 };
  run.act({ type: 'weather', weather });
  const captions = [...'xyz'].map((value) => {
    run.call(0, 'append', value);
    run.goByPhase();
    return run.caption();
  });
  expect(captions).toEqual([
    'C1 gets a reply from S3: a+=x is answered.',
    'C1 gets a reply from S1: a+=y is answered.',
    'a+=z was decided in instances 2 to 4 but applied only once. C1 got its answer.',
  ]);
  expect(getSlotFacts(run.state().snapshot.facts, 3).proposed).toContain('no-op');
});

test('a milestone that covers two instances names both', () => {
  const captions = makeTwoHoles()
    .goByPhase()
    .map(({ caption }) => caption);
  expect(captions.filter((caption) => caption.includes('adopts X'))).toEqual([
    'S4 adopts X in instance 0 and sends accept for the no-op in instance 1.',
  ]);
});

test('every hole below a decision is named', () => {
  const run = openRun({});
  run.call();
  run.goByPhase();
  start(run, 1, 'pear', 3);
  expect(run.goByPhase().map(({ caption }) => caption)).toContain(
    'Instances 1 and 2 are holes, because instance 3 is decided first.',
  );
  expect(close(run)).toBe('Instances 1 and 2 are holes. pear was decided in instance 3.');
});

test('holes that are filled one after the other are told together, and each round names its no-op', () => {
  const run = openRun({});
  run.call();
  run.goByPhase();
  start(run, 1, 'pear', 3);
  run.goByPhase();
  for (const slot of [1, 2]) {
    start(run, 1, NO_OP, slot);
    run.goByPhase();
  }
  expect(close(run)).toBe(
    'No-ops filled the holes in instances 1 and 2. pear could then be applied in instance 3.',
  );
  const [prepare] = buildPicture(run.source(), 'messages').phases;
  expect(prepare.heading.map(({ text }) => text)).toEqual(['prepare', '1.S1', 'wants', 'no-op']);
  expect(choosePicture(run.state()).picture).toBe('instances');
  const { columns } = buildPicture(run.source(), 'instances').columns;
  expect(columns.map(({ footer = [] }) => getText([footer]))).toEqual([
    '',
    'waits',
    '',
    'now 3 can be applied',
  ]);
});

test('losses in both phases name both majorities', () => {
  const run = openRun({ peers: 5 });
  start(run, 1, 'X');
  for (const [kind, server] of [
    ['prepare', 5],
    ['accept', 2],
  ])
    run.act({ type: 'drop', wire: waitForMessages(run, kind).find(({ to }) => to === server).id });
  expect(close(run)).toContain(
    'one majority (S1, S2 and S3) promised and another (S1, S3 and S4) accepted',
  );
});

test('a Get that had to try one decided instance ends on that, and the picture keeps it', () => {
  const run = openRun({});
  run.act({ type: 'crash', node: 3 });
  for (const value of 'xy') {
    run.call(0, 'put', value);
    run.goByPhase();
  }
  run.act({ type: 'restart', node: 3 });
  const call = { op: 'get', key: 'a', value: '', servers: [3] };
  run.act({ type: 'call', node: 101, request: { type: 'call', call } });
  expect(close(run)).toBe(
    'S3 was behind, so it first tried get a in instance 0 and learned its value. C1’s Get returned y.',
  );
  const headings = run.layout().columns.columns.map(({ column }) => getText(column.heading));
  expect(headings).toContainEqual('request get a must catch up');
});

test('a value that a no-op has replaced is told, with the drops from before the last proposal', () => {
  const run = openRun({ protocol: 'multi' });
  const propose = (value) =>
    run.act({ type: 'call', node: 2, request: { type: 'propose', value } });
  propose('A');
  for (const { id } of waitForMessages(run, 'p2a')) run.act({ type: 'drop', wire: id });
  propose('B');
  run.act({ type: 'drop', wire: waitForMessages(run, 'p2a').at(-1).id });
  run.act({ type: 'crash', node: 2 });
  expect(close(run)).toBe(
    '3 accepts were dropped, S2 crashed, and S3 took over. A no-op filled the hole that A left in slot 1, and B was decided in slot 2.',
  );
});

test('a value that survives beside a no-op is said to be adopted', () => {
  expect(close(makeTwoHoles())).toContain('X was adopted in instance 0, a no-op filled the hole');
});

test('votes of a majority in different ballots are the point of their contest', () => {
  const run = openRun({});
  function voteAlone(server, value, helper, outsider) {
    run.act({ type: 'partition', groups: [[server, helper], [outsider]] });
    start(run, server, value);
    for (const { id } of waitForMessages(run, 'accept')) run.act({ type: 'drop', wire: id });
  }
  voteAlone(1, 'X', 2, 3);
  voteAlone(2, 'Y', 3, 1);
  voteAlone(3, 'Z', 1, 2);
  for (const node of [1, 3]) run.act({ type: 'crash', node });
  run.act({ type: 'restart', node: 1 });
  run.act({ type: 'heal' });
  expect(close(run)).toBe(
    'A majority accepted X, but never in the same ballot. Y was chosen in ballot 2.S2.',
  );
});

test.each(['basic', 'multi', 'pmmc'])(
  'in %s, a ballot is said to be reused only if no prepare was sent',
  (protocol) => {
    const run = openRun({ protocol });
    run.call();
    run.goByPhase();
    expect(run.caption()).not.toContain('reused');
    const { sent } = getWorld(run);
    run.call();
    run.goByPhase();
    const messages = observeRun(run).messages.slice(sent);
    const { from, ballot } = messages.find(({ category }) => category === 'accept');
    const reuse = `S${from} reused ballot ${ballot.round}.S${from} without another phase 1.`;
    expect(run.caption().endsWith(reuse)).toBe(
      messages.every(({ category }) => category !== 'prepare'),
    );
  },
);

test('a repair alone is not told as if it had threatened the request', () => {
  const run = openRun({});
  run.act({ type: 'crash', node: 3 });
  run.call();
  run.goByPhase();
  run.call();
  run.step(2);
  run.act({ type: 'restart', node: 3 });
  expect(close(run)).not.toContain('not delayed');
});

test('the claims notice a false clause beside a true one', () => {
  const run = openRun({});
  run.act({ type: 'crash', node: 3 });
  run.call();
  run.goByPhase();
  const check = (caption) => findFalseSentences(caption, observeRun(run));
  expect(check('S3 is down, but S1 and S2 were still a majority. C1 got its answer.')).toEqual([]);
  expect(check('S3 is down, but S1 and S3 were still a majority. C1 got its answer.')).not.toEqual(
    [],
  );
  expect(check('S3 is down. C1 got its answer, and instance 0 is a hole.')).not.toEqual([]);
  expect(check('S3 is down, and nobody minds. C1 got its answer.')).not.toEqual([]);
});

test('a no-op that is decided before the next instance fills no hole', () => {
  const run = openRun({});
  for (const [seq, value] of ['no-op', 'X'].entries())
    run.act({ type: 'call', node: 1, request: { type: 'start', seq, value } });
  run.rest();
  expect(run.caption()).toBe('A no-op was decided in instance 0 and X in instance 1.');
  expect(findFalseSentences(run.caption(), observeRun(run))).toEqual([]);
});
