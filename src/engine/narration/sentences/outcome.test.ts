import { range } from 'd3-array';
import { expect, test } from 'vitest';
import { getSlotFacts } from '#protocols/api/historyVariables';
import { encodeReconfiguration } from '#protocols/shared/reconfiguration';
import { NO_OP } from '#protocols/shared/value';
import { asText, inOrder, says, wholeCaption } from '#testing/captions.testkit';
import { findFalseSentences, observeRun } from '#testing/claims/outcome.testkit';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { makeTwoHoles } from '#testing/web/diagrams/contests.testkit';
import { getText } from '../../../web/diagrams/timeline/types/marks.ts';
import { getCaptionSubject } from '../../session/views/subject.ts';
import { getLeaders } from '../../snapshot/requestOutlook.ts';

const getWorld = (run) => run.state().snapshot.world;
const start = (run, node, value, seq = 0) =>
  run.act({ type: 'call', node, request: { type: 'start', seq, value } });

/** Steps to the end, and returns the closing caption once its claims are checked. */
function close(run) {
  run.goByPhase();
  const caption = run.caption();
  const observed = observeRun(run);
  expect(findFalseSentences(caption, observed), caption).toEqual([]);
  return caption;
}

function waitForMessages(run, kind) {
  const list = () => getWorld(run).wires.filter(({ message }) => message.kind === kind);
  for (let i = 0; i < 100 && list().length === 0; i++) run.step();
  return list();
}

test('a crash in the minority is said to leave a majority, before a request and after it', {
  tags: ['slow'],
}, () => {
  const run = openRun({});
  run.act({ type: 'crash', node: 3 });
  run.rest();
  expect(close(run)).toBe(asText('S1 and S2 ', says.majorityReachable(), '.'));
  // Garbage collection is mentioned only once more than five instances are held.
  for (let held = 1; held <= 5; held++) {
    run.call();
    expect(close(run)).toBe(
      asText('The votes of ', says.stillMajority({ servers: 'S1 and S2' }), ', so a=x was chosen.'),
    );
  }
  run.call();
  expect(close(run)).toBe(
    asText(
      'A majority still got a=x chosen, but instances 0 to 5 ',
      says.cannotBeForgotten({ server: 'S3' }),
      '.',
    ),
  );
});

test('a dropped accept is answered with the votes that were left', () => {
  const run = openRun({});
  run.call();
  run.act({ type: 'drop', wire: waitForMessages(run, 'accept').at(-1).id });
  expect(close(run)).toBe(
    asText('The votes of ', says.stillMajority({ servers: 'S1 and S2' }), ', so a=x was chosen.'),
  );
});

test('a race is won by the higher ballot', () => {
  const run = openRun({});
  start(run, 1, 'X');
  start(run, 3, 'Y');
  expect(close(run)).toBe(
    'Y was chosen, because ballot 1.S3 preempted 1.S1 before any server accepted X.',
  );
});

test('a filled hole names the request that waited for it', { tags: ['slow'] }, () => {
  const run = openRun({});
  run.call();
  waitForMessages(run, 'promise');
  run.act({ type: 'crash', node: 1 });
  expect(close(run)).toBe(
    asText(
      'A ',
      says.noOpFilledHole({ place: 'instance 0' }),
      ', ',
      says.couldBeApplied({ value: 'a=x' }),
      '.',
    ),
  );
});

test('a takeover names the old leader that has not heard of it', () => {
  const run = openRun({ protocol: 'multi' });
  run.act({ type: 'partition', groups: [[2], [1, 3]] });
  expect(close(run)).toBe(
    asText(
      says.tookOver({ server: 'S1' }),
      '. ',
      says.stillBelieves({ server: 'S2' }),
      ', ',
      says.majorityUnreachable(),
      '.',
    ),
  );
});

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
    asText(
      says.wasChosen({ value: 'a=y', place: 'instance 1' }),
      ', because S3 could not reach a majority with “get a”. ',
      says.stillWaiting({ client: 'C1' }),
      '.',
    ),
  );
  run.act({ type: 'heal' });
  expect(close(run)).toBe(
    asText(
      '“get a” lost instance 1 to a=y, and was decided in instance 2 instead. ',
      says.getReturned({ client: 'C1', result: 'y' }),
      '.',
    ),
  );
});

test.each([
  ['a', asText(says.getReturned({ client: 'C1', result: 'x' }), '.')],
  ['b', asText(says.getFoundNothing({ client: 'C1' }), '.')],
])('a Get of %s that met a fault ends with “%s”', (key, result) => {
  const run = openRun({});
  run.call();
  run.goByPhase();
  const call = { op: 'get', key, value: '', servers: [1, 2, 3] };
  run.act({ type: 'call', node: 101, request: { type: 'call', call } });
  run.act({ type: 'drop', wire: waitForMessages(run, 'prepare')[0].id });
  expect(close(run).slice(-result.length)).toBe(result);
});

test('a run that has done harm ends on that, and not on its last routine event', {
  tags: ['slow'],
}, () => {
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
    'Safety violated: instance 0 has two final values, A and B. The cause was a lost disk at S2.',
  );
});

test('a stale Get says what it returned, and its request is drawn', { tags: ['slow'] }, () => {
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
    asText(
      'Safety violated: ',
      says.getReturned({ client: 'C1', result: 1 }),
      ', which is not linearizable: it should have returned 2. The cause was the bug “Any server answers a get locally” at S2.',
    ),
  );
  const { arrows, firstStep } = run.layout().model;
  const strong = arrows.filter(({ focus, sent }) => focus !== 'past' && sent.step >= firstStep);
  expect(strong.map(({ category }) => category)).toEqual(['request', 'reply']);
});

/** Each waiting leader watches only the one that preempted it, so a crash elects one after the other. */
function openRivalPmmcRun(peers) {
  const run = openRun({ protocol: 'pmmc', peers });
  const { scenario } = run.state();
  run.session.open({ ...scenario, cluster: { ...scenario.cluster, monitor: 'preempted' } }, null);
  run.session.playback.electFirstLeader();
  return run;
}

test('a follower that wins an election and is superseded is not said to lead still', {
  tags: ['slow'],
}, () => {
  const run = openRivalPmmcRun(5);
  run.act({ type: 'crash', node: 5 });
  expect(close(run)).toBe(
    asText(
      says.tookOver({ server: 'S4' }),
      '. S3 also won an election, and believes that it leads.',
    ),
  );
});

test('of two PMMC leaders, the subject is the one that got the request chosen', {
  tags: ['slow'],
}, () => {
  const run = openRivalPmmcRun(3);
  run.call();
  for (const { id } of waitForMessages(run, 'p2a')) run.act({ type: 'hold', wire: id });
  for (let i = 0; i < 3; i++) run.act({ type: 'fire', node: 1, timer: 'heartbeatCheck' });
  run.step(10);
  for (const { id } of getWorld(run).held) run.act({ type: 'release', wire: id });
  run.step(7);
  run.act({ type: 'crash', node: 3 });
  expect(close(run)).toBe(
    asText(
      'S1 and S2 ',
      says.lateAcceptRejected({ value: 'a=x', ballot: '0.S3' }),
      ', having promised 1.S1. S2 leads now.',
    ),
  );
  expect(getLeaders(getWorld(run))).toEqual([1, 2]);
  expect(run.layout('ballots').columns.columns.at(-1).column.name).toBe('S2 became leader');
  expect(getCaptionSubject(run.state()).server).toBe(1);
});

test('a Get with which its server catches up stays in bands', {
  tags: ['slow'],
}, () => {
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
  while (run.goByPhase(1).length > 0) pictures.push(run.offer());
  expect([...new Set(pictures)]).toEqual([null]);
  expect(close(run)).toBe(
    asText(
      'S3 ',
      says.caughtUp({ slots: 'instances 0 to 2' }),
      ' in rounds of its own, from S2’s promises, before it answered C1. ',
      says.getReturned({ client: 'C1', result: 3 }),
      '.',
    ),
  );
  const { column } = run
    .layout('instances')
    .columns.columns.find((one) => /catches up/.test(one.column.name));
  expect([getText(column.heading), column.proposer]).toEqual(['get a loses catches up', 3]);
});

test('a command that lost its slot in PMMC says so', () => {
  const run = openRun({ protocol: 'pmmc' });
  run.act({ type: 'call', node: 1, request: { type: 'propose', value: 'X' } });
  run.act({ type: 'call', node: 3, request: { type: 'propose', value: 'Y' } });
  expect(close(run)).toBe('X lost slot 1 to Y, and was decided in slot 2 instead.');
});

test('promises that are released after the next ballot has begun are said to be ignored', () => {
  const run = openRun({});
  start(run, 1, 'X');
  run.step(2);
  for (const { id } of waitForMessages(run, 'promise')) run.act({ type: 'hold', wire: id });
  run.goByPhase(1);
  for (const { id } of getWorld(run).held) run.act({ type: 'release', wire: id });
  expect(close(run)).toBe(
    'S1 had begun a higher ballot, so it ignored the late promises for 1.S1. X is chosen in ballot 2.S1.',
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
    asText(
      says.startCalled({ server: 'S2', seq: 0, value: 'Z' }),
      '. ',
      says.startIgnored({ seq: 0, server: 'S2', min: 2 }),
      '.',
    ),
  );
});

test('a hole’s caption names the source of its value, and that a retry was applied once', () => {
  const run = openRun({});
  run.call();
  run.act({ type: 'drop', wire: waitForMessages(run, 'accept').at(-1).id });
  run.act({ type: 'crash', node: 1 });
  expect(close(run)).toBe(
    asText(
      says.hadToAdopt({ server: 'S2', wanted: 'a no-op', value: 'a=x' }),
      ' in instance 0 ',
      says.fromOwnVote(),
      '. a=x is in instances 0 and 1, but was ',
      says.appliedOnce(),
      '.',
    ),
  );
});

test('many losers are told by the first instance, which Ballots shows', { tags: ['slow'] }, () => {
  const run = openRun({ peers: 4, clerks: 4 });
  for (const client of range(4)) run.call(client, 'append', 'wxyz'[client]);
  expect(close(run)).toBe(
    asText(
      'a+=y lost instance 0 to a+=z, and was decided in instance 1 instead. a+=x is in instances 2 and 3, but was ',
      says.appliedOnce(),
      '.',
    ),
  );
});

test('a duplicate that displaced a no-op is said to be applied once', { tags: ['slow'] }, () => {
  const run = openRun({});
  const weather = { ...getWorld(run).weather, delay: [10, 60], loss: 0.3, replyLoss: 0.3 };
  run.act({ type: 'weather', weather });
  const captions = [...'xyz'].map((value) => {
    run.call(0, 'append', value);
    run.goByPhase();
    return run.caption();
  });
  expect(captions).toEqual([
    asText(
      'S3 ',
      says.hadToAdopt({ value: 'a+=x' }),
      ' from S1’s promise. S3 timed out after 70\u00a0ms, and ',
      says.lastTimeout({ wait: '153\u00a0ms' }),
      '.',
    ),
    asText(
      says.retried({ client: 'C1' }),
      ', and S1 answered from its duplicate table, so ',
      says.appliedOnce({ value: 'a+=y' }),
      '. S1 timed out after 69\u00a0ms, and ',
      says.lastTimeout({ wait: '103\u00a0ms' }),
      '.',
    ),
    expect.stringContaining(
      asText('a+=z is in instances 2 to 4, but was ', says.appliedOnce(), '.'),
    ),
  ]);
  expect(getSlotFacts(run.state().snapshot.facts, 3).proposed).toContain('no-op');
});

test('a milestone that covers two instances names both', { tags: ['slow'] }, () => {
  const captions = makeTwoHoles()
    .goByPhase()
    .map(({ caption }) => caption);
  expect(captions.filter((caption) => caption.includes('adopts X'))).toEqual([
    asText(
      'S4 adopts X in instance 0 and ',
      says.acceptSent({ value: 'the no-op' }),
      ' in instance 1.',
    ),
  ]);
});

test('every hole below a decision is named', () => {
  const run = openRun({});
  run.call();
  run.goByPhase();
  start(run, 1, 'pear', 3);
  expect(run.goByPhase().map(({ caption }) => caption)).toContain(
    asText('Instances 1 and 2 are holes, ', says.decidedFirst({ place: 'instance 3' }), '.'),
  );
  expect(close(run)).toBe(
    asText(
      'pear is decided in instance 3, but ',
      says.stillHoles({ slots: 'instances 1 and 2' }),
      '.',
    ),
  );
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
    asText(
      'No-ops ',
      says.holesFilled({ slots: 'instances 1 and 2' }),
      ', ',
      says.couldBeApplied({ value: 'pear' }),
      '.',
    ),
  );
  const [prepare] = run.model('messages').phases;
  expect(prepare.heading.map(({ text }) => text)).toEqual(['prepare', '1.S1', 'wants', 'no-op']);
  const { columns } = run.model('instances').columns;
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
    'One majority (S1, S2 and S3) promised and another (S1, S3 and S4) accepted',
  );
});

test('a Get that had to try one decided instance ends on that', { tags: ['slow'] }, () => {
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
    asText(
      'S3 ',
      says.caughtUp({ slots: 'instances 0 and 1' }),
      ' before it answered C1. ',
      says.getReturned({ client: 'C1', result: 'y' }),
      '.',
    ),
  );
});

test('a value that a no-op has replaced gives way to what the new leader did', () => {
  const run = openRun({ protocol: 'multi' });
  const propose = (value) =>
    run.act({ type: 'call', node: 2, request: { type: 'propose', value } });
  propose('A');
  for (const { id } of waitForMessages(run, 'p2a')) run.act({ type: 'drop', wire: id });
  propose('B');
  run.act({ type: 'drop', wire: waitForMessages(run, 'p2a').at(-1).id });
  run.act({ type: 'crash', node: 2 });
  expect(close(run)).toBe(
    asText(
      'The new leader S3 adopted B in slot 2 from S1’s promise, and a ',
      says.noOpFilledHole({ place: 'slot 1' }),
      '.',
    ),
  );
});

test('a value that survives beside a no-op is said to be adopted', { tags: ['slow'] }, () => {
  expect(close(makeTwoHoles())).toContain(
    asText('S5 adopted X in instance 0 from S2’s promise, and a ', says.noOpFilledHole()),
  );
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
    'A majority accepted X, but never in the same ballot, and Y was chosen instead.',
  );
});

test.each(['basic', 'multi', 'pmmc'])(
  'in %s, a ballot is said to be reused only if no prepare was sent',
  (protocol) => {
    const run = openRun({ protocol });
    run.call();
    run.goByPhase();
    expect(run.caption()).not.toContain('no new phase 1');
    const { sent } = getWorld(run);
    run.call();
    run.goByPhase();
    const messages = observeRun(run).messages.slice(sent);
    const { from, ballot } = messages.find(({ category }) => category === 'accept');
    const reuse = `S${from} needed no new phase 1: ballot ${ballot.round}.S${from} covers this slot too.`;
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
  expect(close(run)).not.toMatch(says.stillMajority());
});

test('the claims notice a false clause beside a true one', () => {
  const run = openRun({});
  run.act({ type: 'crash', node: 3 });
  run.call();
  run.goByPhase();
  const check = (caption) => findFalseSentences(caption, observeRun(run));
  const truth = asText(
    'The votes of ',
    says.stillMajority({ servers: 'S1 and S2' }),
    ', so a=x was chosen.',
  );
  expect(check(truth)).toEqual([]);
  expect(check(truth.replace('S2', 'S3'))).toHaveLength(1);
  expect(check(asText(`${truth} `, says.stillWaiting({ client: 'C1' }), '.'))).toEqual([
    asText('“', says.stillWaiting({ client: 'C1' }), '” is false in this run.'),
  ]);
  expect(check(`${truth} Nobody minds.`)).toEqual([
    'No claim matches “Nobody minds”. Add or reword one in src/testing/claims/outcome.testkit.ts.',
  ]);
});

test('the claims notice true events in a false order', () => {
  const run = openRun({});
  for (const value of 'xy') {
    run.call(0, 'put', value);
    run.goByPhase();
  }
  const caption =
    'a=y was chosen first, in instance 1, but could not be applied before a=x in instance 0.';
  expect(findFalseSentences(caption, observeRun(run))).toHaveLength(1);
});

test('an outcome about one client’s retry also tells the other client’s later answer', () => {
  const run = openRun({ clerks: 2 });
  run.call();
  run.act({ type: 'drop', wire: waitForMessages(run, 'reply')[0].id });
  run.goByPhase(2);
  run.call(1, 'append', 'y');
  expect(close(run)).toMatch(
    wholeCaption(inOrder(says.retried({ client: 'C1' }), '. S2 answered C2’s request a+=y')),
  );
});

test('a dropped heartbeat has its own reason', () => {
  const run = openRun({ protocol: 'multi' });
  run.call();
  run.act({ type: 'drop', wire: waitForMessages(run, 'heartbeat')[0].id });
  expect(close(run)).toBe(asText(says.heartbeatLost(), '.'));
});

test('a lost majority outranks whatever came before it', () => {
  const run = openRun({});
  run.call();
  waitForMessages(run, 'accept');
  run.act({ type: 'crash', node: 1 });
  run.goByPhase();
  run.act({ type: 'crash', node: 2 });
  run.rest();
  expect(close(run)).toBe(asText(says.noMajority({ up: 1, total: 3, verb: 'is', needed: 2 }), '.'));
});

test('a catch-up is credited to the server whose promise had the value', { tags: ['slow'] }, () => {
  const run = openRun({ peers: 5 });
  const splitAfter = (last) =>
    run.act({ type: 'partition', groups: [range(1, last + 1), range(last + 1, 6)] });
  splitAfter(3);
  run.call();
  run.goByPhase();
  splitAfter(2);
  const call = { op: 'get', key: 'a', value: '', servers: [5] };
  run.act({ type: 'call', node: 101, request: { type: 'call', call } });
  expect(close(run)).toContain(
    asText(
      'S5 ',
      says.caughtUp({ slots: 'instance 0' }),
      ' in a round of its own, from S3’s promise',
    ),
  );
  const names = run.model('instances').columns.columns.map(({ name }) => name);
  expect(names).toContain('S5 catches up on instance 0 from S3');
});

test('a no-op that is decided before the next instance fills no hole', () => {
  const run = openRun({});
  for (const [seq, value] of ['no-op', 'X'].entries())
    run.act({ type: 'call', node: 1, request: { type: 'start', seq, value } });
  run.rest();
  expect(run.caption()).toBe(
    asText(says.inThatOrder({ slots: 'Instances 0 and 1', values: 'a no-op and X' }), '.'),
  );
  expect(findFalseSentences(run.caption(), observeRun(run))).toEqual([]);
});

test('a server whose return completes the majority is not said to catch up', () => {
  const run = openRun({ protocol: 'multi' });
  for (const node of [1, 3]) run.act({ type: 'crash', node });
  run.call();
  run.goByPhase();
  run.act({ type: 'restart', node: 1 });
  expect(close(run)).toBe(asText(says.majorityBack(), ', ballot 1.S2 got a=x chosen.'));
});

test('a server that decided by a round of its own is not said to have been told', {
  tags: ['slow'],
}, () => {
  const run = openRun({});
  run.call();
  run.goByPhase(2);
  run.act({ type: 'partition', groups: [[3], [1, 2]] });
  run.goByPhase();
  run.act({ type: 'heal' });
  expect(close(run)).toBe(
    asText(
      says.caughtUp({ server: 'S3', slots: 'instance 0' }),
      ': it ran a round of its own, and adopted a=x from S1’s promise.',
    ),
  );
});

test('the election of a cut-off server follows the answer, and is part of the outcome', {
  tags: ['slow'],
}, () => {
  const run = openRun({ protocol: 'multi' });
  run.call();
  run.goByPhase(2);
  run.act({ type: 'partition', groups: [[3], [1, 2]] });
  expect(
    run
      .goByPhase()
      .slice(-2)
      .map(({ caption }) => caption),
  ).toEqual([
    asText(
      says.replyReceived({ client: 'C1', server: 'S2' }),
      ': ',
      says.answered({ value: 'a=x' }),
      '.',
    ),
    asText(
      says.staysChosen({ value: 'a=x' }),
      '. S3 has started an election, ',
      says.majorityUnreachable(),
      '.',
    ),
  ]);
});

test('a Get that returned before a takeover is not told after it', { tags: ['slow'] }, () => {
  const run = openRun({ protocol: 'multi', clerks: 2 });
  run.call(0, 'get');
  run.goByPhase(3);
  run.call(1);
  run.goByPhase(1);
  run.act({ type: 'crash', node: 2 });
  expect(close(run)).toMatch(wholeCaption(says.tookOver({ server: 'S3' }), /, [^.]*a=x[^.]*/));
});

test('a second crash does not retell the takeover that the first has caused', {
  tags: ['slow'],
}, () => {
  const run = openRun({ protocol: 'multi', peers: 5 });
  run.act({ type: 'crash', node: getLeaders(getWorld(run))[0] });
  expect(close(run)).toMatch(says.tookOver());
  const follower = getWorld(run).nodes.find(
    ({ address, status }) => status === 'up' && !getLeaders(getWorld(run)).includes(address),
  );
  run.act({ type: 'crash', node: follower.address });
  run.rest();
  expect(close(run)).toMatch(wholeCaption(/S\d, S\d and S\d /, says.majorityReachable()));
});

test('an operation that every store has applied twice is named, and no store is said to diverge', {
  tags: ['slow'],
}, () => {
  const run = openRun({});
  run.act({ type: 'rules', broken: ['append-twice'] });
  run.call(0, 'append');
  run.act({ type: 'drop', wire: waitForMessages(run, 'reply')[0].id });
  run.goByPhase();
  expect(run.caption()).toBe(
    'Safety violated: S2 applied a+=x twice. The cause was the bug “No duplicate detection” at S2.',
  );
});

test('a reconfiguration is told in words, and so is the phase 1 of its first slot', {
  tags: ['slow'],
}, () => {
  const run = openRun({ protocol: 'pmmc', peers: 5 });
  const value = encodeReconfiguration({ acceptors: [1, 2, 4], leaders: [1, 2, 3, 4, 5] });
  run.act({ type: 'call', node: 1, request: { type: 'propose', value } });
  expect(run.goByPhase()[0].caption).toMatch(
    says.proposes({ value: '“use S1,S2,S4 led by S1–S5”', place: 'slot 1' }),
  );
  expect(close(run)).toBe(
    'The reconfiguration is decided in slot 1, so from slot 6 on, S1, S2 and S4 are the acceptors.',
  );
  const stories = range(2, 8).map((slot) => {
    run.call(0, 'put', `${slot}`);
    return run
      .goByPhase()
      .map(({ caption }) => caption)
      .join(' ');
  });
  expect(stories.map((story) => story.includes(asText(says.withoutPhase1())))).toEqual([
    true,
    true,
    true,
    true,
    false,
    true,
  ]);
  expect(stories[4]).toMatch(
    /^S\d runs phase 1 again, for the new acceptors\. S\d completes phase 1/,
  );
});

test('a retry is not told again while another client waits through a further action', {
  tags: ['slow'],
}, () => {
  const run = openRun({ protocol: 'multi', clerks: 2 });
  run.act({
    type: 'partition',
    groups: [
      [1, 102],
      [2, 3, 101],
    ],
  });
  run.call(1, 'put', 'y');
  run.call(0, 'put', 'x');
  run.act({ type: 'drop', wire: waitForMessages(run, 'reply')[0].id });
  expect(close(run)).toMatch(
    wholeCaption(says.retried({ client: 'C1' }), /.* /, says.stillWaiting({ client: 'C2' })),
  );
  run.act({ type: 'crash', node: 1 });
  run.rest();
  expect(close(run)).not.toContain('C1');
});

function cutBothWays(run, a, b) {
  run.act({ type: 'cut', link: { from: a, to: b } });
  run.act({ type: 'cut', link: { from: b, to: a } });
}

test('elections that cannot end are said not to, also after a request', { tags: ['slow'] }, () => {
  const endless = 'S1 and S2 cannot hear each other, so they keep taking the lead in turn.';
  const run = openRun({ protocol: 'multi' });
  cutBothWays(run, 1, 2);
  expect(close(run)).toBe(asText(says.tookOver({ server: 'S2' }), `. ${endless}`));
  run.call();
  expect(close(run)).toBe(
    asText(says.tookOver({ server: 'S2' }), `, and got a=x chosen. ${endless}`),
  );
});

test('a cut link between two followers starts no elections', { tags: ['slow'] }, () => {
  const run = openRun({ protocol: 'multi' });
  cutBothWays(run, 1, 3);
  expect(close(run)).toBe('Every server can reach a majority.');
});

test('a second change of leader is told as one', { tags: ['slow'] }, () => {
  const run = openRun({ protocol: 'pmmc' });
  cutBothWays(run, 1, 3);
  run.goByPhase();
  run.call();
  expect(close(run)).toBe(
    asText(says.tookOver({ server: 'S1' }), ', and got a=x chosen. Since then, S3 has taken over.'),
  );
});

test.each(
  ['basic', 'multi', 'pmmc'].flatMap((protocol) => [
    [protocol, 'kept', 'lost'],
    [protocol, 'lost', 'kept'],
    [protocol, 'kept', 'kept'],
  ]),
)(
  'in %s, with its disk %s at the crash and %s at the restart, the caption and the lane say if it is empty',
  (protocol, atCrash, atRestart) => {
    const run = openRun({ protocol });
    run.call();
    run.goByPhase();
    run.act({ type: 'crash', node: 1, storage: atCrash });
    run.goByPhase();
    run.act({ type: 'restart', node: 1, storage: atRestart });
    const isEmpty = [atCrash, atRestart].includes('lost');
    expect(run.caption().includes('with an empty disk'), run.caption()).toBe(isEmpty);
    const labels = run.model().notes.map(({ lines }) => getText(lines));
    expect(labels).toContain(isEmpty ? 'disk lost' : 'restarted');
    expect(labels).not.toContain(isEmpty ? 'restarted' : 'disk lost');
  },
);

test('a server whose empty disk lacks a decision is said to have lost it', () => {
  const run = openRun({});
  run.call();
  run.goByPhase();
  run.act({ type: 'crash', node: 2 });
  run.act({ type: 'restart', node: 2, storage: 'lost' });
  expect(close(run)).toMatch(/^S2 is back, but with an empty disk\. S2 has not yet learned/);
});
