import { expect, test } from 'vitest';
import { resolveCaption } from '#engine/session/views/caption';
import { getLeaders } from '#engine/snapshot/requestOutlook';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { layOutSandboxLog, PICTURE_BOXES } from '#testing/web/diagrams/sandboxPicture.testkit';

/** What the log says about Min at the cursor. */
function readMin({ session }) {
  const { model, labels, cells } = layOutSandboxLog(session, PICTURE_BOXES['1280×720']);
  const all = [labels.head, ...labels.rows].flat().filter(({ kind }) => kind === 'boundary');
  const strong = model.rows.filter(({ id }) => id === model.minSubject);
  return {
    labels: all.map(({ text }) => text),
    strong: strong.map(({ name }) => name),
    sumOf: model.minSum?.server,
    holders: model.rows.filter(({ holdUp }) => holdUp).map(({ name }) => name),
    notes: model.notes.filter(({ kind }) => kind === 'gc').map(({ text }) => text),
    hasForgotten: cells.flat().some((placed) => placed?.cell.kind === 'forgotten'),
  };
}

function put(run, values) {
  for (const value of values) {
    run.call(0, 'put', value);
    run.goByPhase();
  }
}

test('a Get at a leader that is cut off has no stop on garbage collection, and no strong label', {
  tags: ['slow'],
}, () => {
  const run = openRun({ protocol: 'multi', clerks: 2 });
  const [leader] = getLeaders(run.state().snapshot.world);
  const others = [1, 2, 3].filter((server) => server !== leader);
  const labelsAtStops = [];
  function playToEnd() {
    while (run.session.playback.nextPhase()) {
      const { text, evidence } = resolveCaption(run.state());
      const { labels, ...loud } = readMin(run);
      expect(evidence.state, text).not.toBe('min');
      expect(loud, text).toMatchObject({ strong: [], holders: [], notes: [] });
      labelsAtStops.push(...labels);
    }
  }

  put(run, 'x');
  run.act({
    type: 'partition',
    groups: [
      [leader, 102],
      [...others, 101],
    ],
  });
  playToEnd();
  run.call(0, 'put', 'y');
  playToEnd();
  run.call(1, 'get');
  playToEnd();
  // The caption says that C2 reaches only the old leader, so only that copy of its request is strong.
  const requests = run.model().arrows.filter(({ from, focus }) => from === 102 && focus !== 'past');
  expect(requests.map(({ to }) => to)).toEqual([leader]);
  run.act({ type: 'heal' });
  playToEnd();

  expect(run.state().snapshot.facts.calls.at(-1).result).toBe('y');
  expect(labelsAtStops).toContain('First kept 2');
});

test.each([
  ['basic', 'Min 2', 'S1'],
  ['multi', 'First kept 3', 'S2'],
])(
  'three Puts in %s show %s and its sum unasked, but quietly',
  { tags: ['slow'] },
  (protocol, label, sumOf) => {
    const run = openRun({ protocol });
    put(run, 'xyz');
    expect(readMin(run)).toEqual({
      labels: [label, label, label],
      strong: [],
      sumOf,
      holders: [],
      notes: [],
      hasForgotten: true,
    });
  },
);

test('after a crash, pointing at a server brings its sum, its strong label and the red label', {
  tags: ['slow'],
}, () => {
  const run = openRun({ protocol: 'basic' });
  put(run, 'xyz');
  run.act({ type: 'crash', node: 3 });
  run.goByPhase();
  expect(readMin(run)).toMatchObject({
    labels: Array(3).fill('Min 2'),
    sumOf: undefined,
    holders: [],
  });
  run.session.hover({ kind: 'server', server: 2 });
  expect(readMin(run)).toMatchObject({ strong: ['S2'], sumOf: 'S2', holders: ['S3'], notes: [] });
});

test.each(['basic', 'multi'])(
  'in %s, Keep sending says why the log grows while S3 is down',
  {
    tags: ['slow'],
  },
  (protocol) => {
    const run = openRun({ protocol });
    put(run, 'xyz');
    run.act({ type: 'crash', node: 3 });
    run.session.playback.setKeepSending(true);
    run.session.playback.pause();
    while (run.state().snapshot.facts.calls.length < 7) run.session.playback.nextPhase();
    expect(run.caption()).toContain('S3 is holding up garbage collection');
    expect(readMin(run)).toMatchObject({
      strong: [expect.any(String)],
      sumOf: expect.any(String),
      holders: ['S3'],
      notes: [expect.stringMatching(/^S\d keeps .* S3\.$/)],
    });
  },
);
