import { readdirSync } from 'node:fs';
import { range } from 'd3-array';
import { describe, expect, test } from 'vitest';
import { getLapse } from '#engine/history/traceQueries';
import { nameCause } from '#engine/narration/sentences/describeLapse';
import { decodeScenario } from '#engine/scenario/format/index';
import { getHighestSlot } from '#engine/snapshot/logCells';
import { getProtocol, PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { renderPhrase } from '#protocols/shared/phrase';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { loadBundled } from '#testing/engine/scenario/catalogue.testkit';
import { createTestSession } from '#testing/engine/session/session.testkit';
import { sampleCases, scaleCount } from '#testing/lib/scale.testkit';
import { getText } from '../../types/marks.ts';
import { buildBallotsTimeline, buildInstancesTimeline } from './columnTimeline.ts';
import { checkBallots, checkInstances } from './columnTruth.testkit.ts';
import { playUnsafeRun } from './unsafeRuns.testkit.ts';

// A summary must not assume the properties that a bug or a lost disk breaks.

const BUG_LESSONS = readdirSync('public/scenarios/bugs').map(
  (file) => `bugs/${file.replace(/\.json$/, '')}`,
);

function checkPictures(source) {
  const { snapshot } = source;
  checkInstances(source);
  for (const slot of range(getProtocol(snapshot.protocol).first, getHighestSlot(snapshot) + 1))
    checkBallots(source, slot);
}

/** Returns the run at its last slide. */
function playLesson(id, onSlide = (_source) => {}) {
  const scenario = loadBundled(id);
  const { session, state } = createTestSession(scenario);
  const getSource = () => ({ ...state(), records: session.record, vocabulary: 'papers' });
  for (const slide of range(scenario.script.filter(({ verb }) => verb === 'say').length)) {
    session.lesson.goToSlide(slide);
    onSlide(getSource());
  }
  return getSource();
}

describe('both column pictures are true on every slide', () => {
  for (const id of sampleCases(BUG_LESSONS))
    test(`of ${id}`, { tags: BUG_LESSONS.indexOf(id) % 20 === 0 ? [] : ['slow'] }, () => {
      expect(playLesson(id, checkPictures).eventIndex).toBeGreaterThan(0);
    });
});

describe.each(PROTOCOL_NAMES)(
  'both column pictures are true with bugs and lost disks in %s',
  (protocol) => {
    for (const seed of range(scaleCount(24)))
      test(`seed ${seed}`, { tags: protocol === 'basic' && seed < 2 ? [] : ['slow'] }, () => {
        playUnsafeRun(protocol, seed, checkPictures);
      });
  },
);

const listInstances = (source) => buildInstancesTimeline(source).columns.columns;

test('a second value in one instance has its own column', () => {
  const decided = listInstances(playLesson('bugs/keep-own-value')).filter(({ key }) =>
    key.startsWith('decided'),
  );
  expect(decided.map(({ name }) => name)).toEqual([
    'Instance 0: A, proposed by S1, decided at S1',
    'Instance 0: B, a conflict, proposed by S3, decided at S3',
  ]);
  expect(getText([decided[1].footer])).toBe('conflict');
});

test('a second value stands after the election that caused it', () => {
  const names = listInstances(playLesson('bugs/multi-small-quorum')).map(({ name }) => name);
  const electedAt = names.findIndex((name) => name.startsWith('S3 became leader'));
  expect(electedAt).toBeGreaterThan(0);
  expect(names.findIndex((name) => name.includes('a conflict'))).toBeGreaterThan(electedAt);
});

const listBallots = (source, slot) => buildBallotsTimeline(source, slot).columns.columns;

test.each([
  ['ballot-reused', 1],
  ['same-ballots', 3],
])('in %s, each use of a ballot has its own columns', (bug, secondProposer) => {
  const accepts = listBallots(playLesson(`bugs/${bug}`), 0).filter(({ name }) =>
    /^accept 1\.S1, own/.test(name),
  );
  expect(accepts.map(({ heading, proposer }) => [getText(heading), proposer])).toEqual([
    ['accept 1.S1 own value A', 1],
    ['accept 1.S1 own value B', secondProposer],
  ]);
});

test('a value is credited to its proposer, also if servers share ballots', () => {
  expect(listInstances(playLesson('bugs/same-ballots')).at(-1).name).toBe(
    'Instance 0: B, a conflict, proposed by S3, decided at S3',
  );
});

test('an acceptor that keeps its old value has not voted for the new one', () => {
  const { name, marks } = listBallots(playLesson('bugs/vote-keeps-old-value'), 1)[2];
  expect(name).toBe('accept 1.S3, new B, 1 of 3');
  expect(getText([marks[0].label])).toBe('keeps A');
});

test('a vote stands after the rejection that came before it', () => {
  const source = playLesson('course/02-two-phases-promise');
  const marks = buildBallotsTimeline(source, 0)
    .columns.columns.flatMap((column) => column.marks)
    .filter(({ lane, kind }) => lane === 2 && kind !== 'pending' && kind !== 'lost');
  expect(marks.map(({ label }) => getText([label]))).toEqual([
    'promised',
    'promised',
    'rejected',
    'banana',
    '✓ banana',
  ]);
});

test.each([
  ['kept', 'kept', 'S3 restarted'],
  ['kept', 'lost', 'S3 restarted with an empty disk'],
  ['lost', 'kept', 'S3 restarted with an empty disk'],
])(
  'a disk that is %s at the crash and %s at the restart is named “%s”',
  (atCrash, atRestart, name) => {
    const run = openRun({});
    run.act({ type: 'crash', node: 3, storage: atCrash });
    run.act({ type: 'restart', node: 3, storage: atRestart });
    expect(listInstances(run.source()).at(-1).name).toBe(name);
  },
);

test.each([
  ['count-replies', 0, 2, 'counted twice, but should count once'],
  ['multi-count-replies', 1, 2, 'counted twice, but should count once'],
  ['stale-vote', 0, 1, 'counts S2, but should ignore it'],
])('in %s, the mark of the broken rule says what happened', (bug, slot, lane, text) => {
  const timeline = buildBallotsTimeline(playLesson(`bugs/${bug}`), slot, { isWholeStory: true });
  expect(timeline.columns.columns.flatMap(({ marks }) => marks)).toContainEqual(
    expect.objectContaining({ lane, brokenRule: `Rule broken: ${text}` }),
  );
});

test('a decision on too few votes is marked in its phase 2, and keeps its value', () => {
  const source = playLesson('bugs/multi-small-quorum');
  const marks = buildBallotsTimeline(source, 1, { isWholeStory: true }).columns.columns.flatMap(
    (column) => column.marks,
  );
  expect(marks.filter(({ brokenRule }) => brokenRule)).toMatchObject([
    { lane: 3, kind: 'accepted', brokenRule: 'Rule broken: 1 vote, but should await 2' },
  ]);
});

test('of two bugs that a run needed for its harm, both are named and marked', () => {
  const broken = ['stores-every-pvalue', 'scout-needs-one'];
  const leaders = ['S1', 'S3'];
  const { scenario } = decodeScenario(
    JSON.stringify({
      format: 'paxoscope/1',
      title: 'Two leaders',
      cluster: {
        ...{ protocol: 'pmmc', peers: 3, delivery: 'manual', edition: 3, monitor: 'promised' },
        ...{ broken, network: { delay: [10, 10] }, roles: { replicas: leaders, leaders } },
      },
      script: [
        { propose: { peer: 'S1', value: 'A' } },
        { drop: { kind: 'propose', from: 'S1' } },
        { propose: { peer: 'S3', value: 'B' } },
        { drop: { kind: 'propose', from: 'S3' } },
        { deliver: { kind: 'p2a', from: 'S3', to: 'S1' } },
        { deliver: { kind: 'p2a', from: 'S1', to: 'S2' } },
        { say: 'Both are chosen.' },
      ],
    }),
  );
  const { session, state } = createTestSession(scenario);
  session.lesson.goToSlide(0);
  const source = { ...state(), records: session.record, vocabulary: 'papers' };
  expect(renderPhrase(nameCause(getLapse(source), 'pmmc'))).toBe(
    'the bug “A rejected pvalue is stored” at S2, hastened by the bug “A scout returns after one promise”',
  );
  const { columns } = buildBallotsTimeline(source, 1, { isWholeStory: true }).columns;
  const marks = columns.flatMap((column) => column.marks);
  expect(
    marks.flatMap(({ lane, brokenRule }) => (brokenRule ? `S${lane} ${brokenRule}` : [])),
  ).toEqual([
    'S1 Rule broken: 1 promise, but should await 2',
    'S3 Rule broken: 1 promise, but should await 2',
    'S2 Rule broken: accepted, but should reject',
  ]);
});

test('a lapse that breaks no rule by itself is marked instead of the first broken rule', () => {
  const timeline = buildBallotsTimeline(playLesson('bugs/same-ballots'), 0, { isWholeStory: true });
  const marks = timeline.columns.columns.flatMap(({ marks }) => marks);
  expect(marks.filter(({ brokenRule }) => brokenRule)).toMatchObject([{ lane: 2 }]);
});
