import { expect, test } from 'vitest';
import { getSlotFacts } from '#protocols/api/historyVariables';
import { describeMessage } from '#protocols/registry/presenters';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { listBandNames, openRun } from '#testing/engine/narration/clicks.testkit';
import { openBusySandbox } from '#testing/engine/session/busySandbox.testkit';
import { buildSandboxTimeline } from '#testing/web/diagrams/sandboxPicture.testkit';
import { getText } from '../../types/marks.ts';

const listCatchUps = ({ session }, picture) =>
  buildSandboxTimeline(session, picture)
    .columns.columns.filter(({ key }) => key.startsWith('catch-up'))
    .map(({ heading }) => getText(heading));

test('a value that a new leader proposes again is no catch-up', () => {
  const run = openRun({ protocol: 'multi', peers: 3, clerks: 2 });
  const listAccepts = () =>
    run
      .state()
      .snapshot.world.wires.filter(({ message }) => describeMessage(message).category === 'accept');
  run.call();
  while (listAccepts().length === 0) run.step();
  for (const { id } of listAccepts()) run.act({ type: 'drop', wire: id });
  run.call(1, 'put', 'y');
  for (let i = 0; i < 50 && getSlotFacts(run.state().snapshot.facts, 2).learned.length === 0; i++)
    run.step();
  run.act({ type: 'crash', node: 2 });
  run.rest();
  expect(listCatchUps(run, 'instances')).toEqual(['proposed again by S1']);
  const { columns } = run.model('instances').columns;
  const { marks } = columns.find(({ key }) => key.startsWith('catch-up'));
  expect(
    marks.map(({ lane }) => lane),
    'its follower learns in the same column',
  ).toEqual([1, 3]);
});

test('a request that had to wait for a catch-up is drawn with it', {
  tags: ['slow'],
}, () => {
  const run = openRun({ peers: 3, clerks: 1 });
  run.act({ type: 'crash', node: 3 });
  for (const value of ['1', '2']) {
    run.call(0, 'put', value);
    run.rest();
  }
  run.act({ type: 'restart', node: 3 });
  run.act({
    type: 'call',
    node: run.state().snapshot.world.clerks[0].address,
    request: { type: 'call', call: { op: 'get', key: 'a', value: '', servers: [3] } },
  });
  run.rest();
  const layout = run.layout('messages');
  // These words belong to the name of a band.
  expect(listBandNames(layout)).toContain('S3 catches up: caught up on instances 0–1');
  expect(layout.arrows.map(({ arrow }) => arrow.name)).toContainEqual(
    expect.stringMatching(/^request .*C1 to S3.*get a$/),
  );
});

test('after a heal, only the server that was cut off catches up', () => {
  const run = openRun({ protocol: 'multi', peers: 3 });
  run.act({ type: 'partition', groups: [[1], [2, 3]] });
  run.call();
  while (getSlotFacts(run.state().snapshot.facts, 1).learned.length === 0) run.step();
  run.act({ type: 'heal' });
  run.rest();
  expect(listCatchUps(run, 'instances')).toEqual(['learns from S2', 'catches up from S2']);
});

test.each(PROTOCOL_NAMES)(
  'in %s, three clients without a fault let nobody catch up',
  { tags: ['slow'] },
  (protocol) => {
    for (const delay of [
      [10, 10],
      [2, 20],
    ]) {
      const { session, state, act, playRequests } = openBusySandbox({ protocol, clerks: 3 });
      act({ type: 'weather', weather: { ...state().snapshot.world.weather, delay } });
      const headings = new Set();
      playRequests(15, () => {
        for (const heading of listCatchUps({ session }, 'instances')) headings.add(heading);
      });
      // A server that proposes in a decided slot is behind, although it has missed no message.
      expect([...headings].filter((heading) => heading.startsWith('catches up'))).toEqual([]);
    }
  },
);

test('a partition is red in every picture, and its repair in none', () => {
  const run = openRun({});
  run.call();
  run.act({ type: 'partition', groups: [[1, 2, 101], [3]] });
  run.step(6);
  run.act({ type: 'heal' });
  run.step(4);
  const getTones = (parts) =>
    [/^partition/, /^healed/].map((word) => parts.find(({ text }) => word.test(text)).tone);
  const labels = run
    .layout('messages')
    .labels.flatMap(({ request }) => ({ text: getText(request.rows), tone: request.tone }));
  expect(getTones(labels)).toEqual(['fault', 'strong']);
  for (const picture of ['ballots', 'instances']) {
    const { columns } = run.model(picture).columns;
    expect(getTones(columns.flatMap(({ heading }) => heading.flat()))).toEqual(['fault', 'strong']);
  }
});
