import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { getSlides } from '#engine/history/slides';
import { decodeScenario } from '#engine/scenario/format/decode';
import { encodeScenario } from '#engine/scenario/format/encode';
import {
  type LogPart,
  resolveSlideOptions,
  type SlideOptions,
} from '#engine/session/lesson/slideOptions';
import { getProtocolLabels } from '#engine/snapshot/protocolLabels';
import { asText, says } from '#testing/captions.testkit';
import { COURSE_IDS, loadBundled } from '#testing/engine/scenario/catalogue.testkit';
import { getSlideState } from '../../../screens/presentation/deck/thumbnailSessions.ts';
import { measureLog } from '../sizes.ts';
import { getCellText } from '../types.ts';
import { buildLessonLog } from './buildLessonLog.ts';

const read = (id: string) => JSON.parse(readFileSync(`public/scenarios/${id}.json`, 'utf8'));

function decode(json: object) {
  const decoded = decodeScenario(JSON.stringify(json));
  if (!decoded.ok) throw new Error(decoded.reason);
  return decoded.scenario;
}

/** @param slide one-based; negative to count from the end */
function logAt(
  lesson: string | object,
  slide: number,
  isAsking = false,
  options: Partial<SlideOptions> = {},
) {
  const scenario = decode(typeof lesson === 'string' ? read(lesson) : lesson);
  const index = slide < 0 ? getSlides(scenario).length + slide : slide - 1;
  const { snapshot, lesson: position } = getSlideState(scenario, index);
  const labels = getProtocolLabels(snapshot.protocol);
  const targets = position.point ?? [];
  const { model, columnCount } = buildLessonLog({
    snapshot,
    scenario,
    labels,
    options: { ...resolveSlideOptions(scenario, { slide: index }), ...options },
    slot: targets.flatMap((one) => ('chosen' in one ? one.chosen : [])).at(-1) ?? labels.first,
    targets,
    isAsking,
  });
  const values = (id: string) =>
    model.rows.map((row) => row.values[model.fields.findIndex((field) => field.id === id)]);
  const cells = (slot: number) => model.getColumn(slot - labels.first).cells;
  return {
    model,
    columnCount,
    values,
    cells,
    field: (id: string) =>
      values(id).map(
        (value) =>
          value?.entries
            .map(({ key, text }) => (id === 'store' ? `${key}: ${text}` : text))
            .join(' ') ?? null,
      ),
    statuses: (slot: number) => cells(slot).map(({ status }) => status),
    notes: model.notes.map(({ text }) => text),
  };
}

const withParts = (...parts: LogPart[]): Partial<SlideOptions> => ({
  logParts: parts,
  introducedParts: parts,
});

test.each([
  ['life-of-an-append', true],
  ['lost-decision', true],
  ['bugs/forget-at-own-Done', true],
  ['pmmc/takeover', true],
  ['pmmc/clearing', true],
  ['introduction', false],
])('%s shows the log: %s', (id, shown) => {
  const scenario = decode(read(id));
  expect(resolveSlideOptions(scenario, { slide: -1 }).diagrams.includes('log')).toBe(shown);
});

describe('garbage collection', () => {
  test('explains a Min that lags behind Done by what each server has heard', () => {
    const { field, model, notes } = logAt(
      'who-may-forget',
      2,
      false,
      withParts('done', 'heard', 'min', 'blocking'),
    );
    expect([field('done'), field('min')]).toEqual([
      ['3', '3', '3'],
      ['3', '3', '3'],
    ]);
    expect(field('heard')[0]).toBe('3 2 2');
    expect(model.rows.map(({ boundary }) => boundary.slot)).toEqual([3, 3, 3]);
    expect(notes).toContain(
      'S1’s Min is 2 + 1: it last heard Done 2 from S2 and S3, whose Done 3 has not reached it yet.',
    );
  });

  test('names the crashed server that holds it up', () => {
    expect(logAt('who-may-forget', 3).notes).toContain(
      asText(says.holdsUpCollection({ server: 'S3' }), ': S1 has not heard Done 3 from it.'),
    );
  });

  test('does not give away the answer to an open question', () => {
    const { model, notes } = logAt('who-may-forget', 3, true);
    expect(notes.join()).not.toContain('holding up');
    expect(model.rows.filter(({ holdUp }) => holdUp)).toEqual([]);
    expect(logAt('hole-and-no-op', 4, true).notes.join()).not.toContain('hole');
  });

  test('does not blame a server that the bug does not wait for', () => {
    const lesson = read('course/12-leader-garbage-collection');
    const notesWith = (broken: readonly string[]) =>
      logAt({ ...lesson, cluster: { ...lesson.cluster, broken } }, 2, false, withParts('blocking'))
        .notes;
    expect(notesWith([]).join()).toContain('S3');
    expect(notesWith(lesson.cluster.broken)).toEqual([]);
    expect(logAt(lesson, 1, false, withParts('blocking')).notes).toEqual([]);
  });

  test.each(['bugs/min-without-plus-one', 'bugs/min-over-heard'])(
    '%s does not state the rule that it breaks',
    (id) => {
      const { notes } = logAt(id, -1);
      expect(notes.join()).not.toContain('lowest Done');
      expect(notes.join()).not.toContain('holding up');
    },
  );

  test('shows Done and Min where applying waits for them', () => {
    const { field, statuses } = logAt('bugs/apply-below-min-only', 3);
    expect([field('done')[0], field('min')[0], statuses(0)[0]]).toEqual(['–', '0', 'decided']);
  });

  test('does not call a forgotten decision too early while the slide hides the violation', () => {
    const { statuses } = logAt('bugs/forget-at-own-Done', 3, false, { showsViolation: false });
    expect(statuses(0)).toEqual(['forgotten', 'forgotten', '']);
  });

  test('shows a decision that was forgotten too early', () => {
    const { statuses, notes } = logAt('bugs/forget-at-own-Done', 3);
    expect(statuses(0)).toEqual(['too early', 'too early', '']);
    // The bug forgets without regard to Min, so no note explains Min.
    expect(notes).toEqual([]);
  });

  test.each([
    ['ten-minutes/crashed-server', 2, 'S1’s Min = 0: no Done heard from S3'],
    ['ten-minutes/crashed-server', 3, 'S1’s Min = 2: lowest Done heard (1) + 1'],
    ['course/08-relay-and-crash', 6, 'S1’s Min = 1: lowest Done heard (0) + 1'],
  ])('%s, slide %i, works out Min from what has been heard', (lesson, slide, note) => {
    expect(logAt(lesson, slide).notes).toEqual([note]);
  });

  test('Multi-Paxos has applied slots instead of Done', () => {
    const { field, model, statuses } = logAt(
      'multi/clearing-3',
      4,
      false,
      withParts('min', 'done', 'applied', 'heard'),
    );
    expect(model.fields.map(({ id }) => id)).toEqual(['applied', 'heard', 'min']);
    expect(field('applied')).toEqual(['4', '4', '3']);
    expect(field('heard')).toEqual(['4 4 3', null, null]);
    expect(statuses(3)).toEqual(['cleared', 'applied', 'applied']);
  });
});

test('only the replica that knows of a later decision waits for the hole', () => {
  const { statuses, cells, notes } = logAt('hole-and-no-op', 4);
  expect(statuses(0)).toEqual(['promised', 'promised', 'promised']);
  expect(cells(0).map(({ isHole }) => isHole)).toEqual([false, true, false]);
  expect(statuses(1)).toEqual(['', 'decided', 'accepted']);
  expect(notes).toContain('S2 is waiting for the hole in instance 0.');
  expect(logAt('hole-and-no-op', 5).cells(0)[1]).toMatchObject({
    kind: 'applied',
    value: { text: 'no-op' },
  });
});

describe('duplicates', () => {
  test('the duplicate table shows why a retry is not applied again', () => {
    const { field } = logAt('life-of-an-append', 7);
    expect([field('store')[1], field('duplicates')[1]]).toEqual(['k: x', 'C1.1 → ok']);
  });

  test('a note joins a skipped instance to its entry in the table', () => {
    const notes = [1, 2].map((slide) => logAt('course/07-at-most-once-twice', slide).notes);
    expect(notes).toEqual([
      [],
      // These words belong to the note under the log.
      ['S2’s duplicate table has C1.1 → ok, so that request is applied only once.'],
    ]);
  });

  test('a skipped slot does not look applied, and an acceptor has no store', () => {
    const { cells, field } = logAt('pmmc/decided-twice', 4);
    expect([1, 2, 3].map((slot) => cells(slot)[0]?.kind)).toEqual([
      'applied',
      'skipped',
      'applied',
    ]);
    expect(field('store')).toEqual(['k: xy', 'k: xy', null, null, null]);
  });

  test('a duplicate that a bug applies does look applied', () => {
    expect(logAt('bugs/append-twice', 3).cells(1)[1]?.kind).toBe('applied');
    const { cells } = logAt('bugs/multi-append-twice', -1);
    expect([1, 2].map((slot) => cells(slot)[0]?.kind)).not.toContain('skipped');
  });
});

test('a PMMC row has only the markers of its roles', () => {
  const { field, notes } = logAt('pmmc/clearing', -1);
  expect(notes).toEqual(['S1 has cleared only votes, and keeps the decisions.']);
  expect(field('min')).toEqual(['2', null, null, '2', '2']);
  expect(field('applied')).toEqual(['1', '1', '1', null, null]);
  expect(logAt('pmmc/takeover', 1).cells(2)[1]).toMatchObject({
    kind: 'proposed',
    value: { text: 'y' },
  });
});

describe('pointing at the log', () => {
  function pointingAt(point: readonly object[]) {
    const lesson = read('hole-and-no-op');
    lesson.script.filter((step: object) => 'say' in step)[3].say.point = point;
    return lesson;
  }

  test('adds and highlights the parts that a slide points at', () => {
    const point = [
      { server: 'S2', part: 'duplicates' },
      { server: 'S2', part: 'waiting' },
      { chosen: 1 },
    ];
    const { values, model } = logAt(pointingAt(point), 4);
    expect(values('duplicates').map((value) => value?.highlight)).toEqual([
      undefined,
      'selection',
      undefined,
    ]);
    expect(model.notes[0]).toMatchObject({ kind: 'hole', isEmphasized: true });
    expect(model.getColumn(1).chosen?.highlight).toBe('selection');
    const saved = decodeScenario(encodeScenario(decode(pointingAt(point))));
    expect(saved.ok && getSlides(saved.scenario)[3]?.point).toEqual(point);
  });

  test('rejects an unknown part', () => {
    expect(() => decode(pointingAt([{ server: 'S2', part: 'map' }]))).toThrow(/found "map"/);
  });
});

test('a row names every role of its server', () => {
  const { rows } = logAt('course/13-pmmc-exercise', 1).model;
  expect(rows.map(({ detail }) => detail)).toEqual([
    'replica, leader',
    'acceptor',
    'acceptor',
    'acceptor',
    'spare',
  ]);
});

test('a promise is a field of every acceptor, in a lesson that points at one', () => {
  const lesson = {
    format: 'paxoscope/1',
    title: 'Promise',
    cluster: { protocol: 'multi', edition: 3, peers: 3, delivery: 'manual' },
    script: [
      { fire: { peer: 'S1', timer: 'heartbeatCheck' } },
      { fire: { peer: 'S1', timer: 'heartbeatCheck' } },
      { deliver: { kind: 'p1a', from: 'S1', to: 'S2' } },
      { kill: 'S2' },
      { say: { text: 'Promised.', point: [{ server: 'S1', part: 'promise' }] } },
    ],
  };
  expect(logAt(lesson, 1).values('promise')).toMatchObject([
    { accessibleName: 'S1, promised 1.S1 for all slots', highlight: 'selection' },
    { accessibleName: 'S2, promised 1.S1 for all slots', highlight: undefined },
    { accessibleName: 'S3, nothing promised', entries: [{ text: '–' }] },
  ]);
  expect(logAt('multi/clearing-3', 1).model.fields.map(({ id }) => id)).not.toContain('promise');
});

describe('reconfiguration', () => {
  test('a command waits outside the window until the window moves', () => {
    const before = logAt('course/13-reconfiguration-window', 1);
    expect(before.cells(3)[0]).toMatchObject({ kind: 'queued', value: { text: 'Y' } });
    const after = logAt('course/13-reconfiguration-window', 2);
    expect(after.cells(3)[0]?.kind).toBe('proposed');
    expect(after.model.rows.map(({ window }) => window)).toEqual([
      [1, 2],
      [0, 1],
      ...Array(4).fill(undefined),
    ]);
  });

  test('each slot names its acceptors, and the others are out of play', () => {
    const { model, cells } = logAt('course/13-reconfiguration-window', 2);
    expect([1, 2].map((i) => model.getColumn(i).members)).toEqual([
      ['S3, S4, S5', 'S3,S4,S5', 'S3,4,5'],
      ['S4, S5, S6', 'S4,S5,S6', 'S4,5,6'],
    ]);
    const excluded = (slot: number) =>
      cells(slot).flatMap(({ kind }, i) => (kind === 'excluded' ? i + 1 : []));
    expect([excluded(2), excluded(3)]).toEqual([[6], [3]]);
  });

  test('the acceptors of a slot beyond every window are not known', () => {
    const { model, cells } = logAt('course/13-reconfiguration-window', 1, false, {
      showsAcceptors: true,
    });
    expect([1, 2, 3].map((i) => model.getColumn(i).members[0])).toEqual(['S3, S4, S5', '?', '?']);
    expect(cells(3).map(({ kind }) => kind)).not.toContain('excluded');
  });

  test.each([
    ['course/13-window-of-two', 1],
    ['course/13-reconfiguration-window', 1],
    ['course/13-pmmc-window', 2],
  ])('%s does not show where the new acceptors begin before it asks that', (id, slide) => {
    const { model, cells } = logAt(id, slide, true);
    expect([0, 1, 2, 3].flatMap((i) => model.getColumn(i).members ?? [])).toEqual([]);
    expect([1, 2, 3].flatMap(cells).filter(({ kind }) => kind === 'excluded')).toEqual([]);
  });

  test.each([
    'course/13-replacing-an-acceptor',
    'course/13-two-values-exercise',
    'course/13-two-majorities',
  ])('%s heads its slot of two sets with both, and has room for them from the start', (id) => {
    expect(logAt(id, -1).model.getColumn(1).members).toEqual([
      'S1 uses S4–S6\nS2 used S3–S5',
      'S1: S4–S6\nS2: S3–S5',
      'S1: S4–6\nS2: S3–5',
    ]);
    expect(logAt(id, 1).model.hasTwoMemberLines).toBe(true);
  });

  test('majorities of different configurations are named, and undisputed ones are not', () => {
    const { cells } = logAt('course/13-reconfiguration', -1);
    const [old, next] = ['majority of S3, S4, S5', 'majority of S4, S5, S6'];
    expect(
      cells(2)
        .slice(2)
        .map(({ majority }) => majority),
    ).toEqual([old, old, next, next]);
    expect(cells(1).filter(({ majority }) => majority)).toEqual([]);
  });
});

test('the log has the fields that the options name, and lists calls only without a timeline', () => {
  const lesson = 'course/07-at-most-once';
  const alone = logAt(lesson, -1, false, {
    ...withParts('store'),
    diagrams: ['log'],
    showsRequestIds: true,
  });
  expect(alone.model.fields.map(({ id }) => id)).toEqual(['store']);
  expect(alone.cells(0)[0]?.detail).toBe('C1.1');
  expect([alone.notes, alone.model.footerLines]).toEqual([['C1: k+=x → ok'], 1]);
  const combined = logAt(lesson, -1, false, {
    ...withParts('store'),
    diagrams: ['timeline', 'log'],
  });
  expect([combined.notes, combined.model.footerLines]).toEqual([[], 0]);
});

const hasLog = (id: string) =>
  resolveSlideOptions(loadBundled(id), { slide: 0 }).diagrams.includes('log');

test.each(COURSE_IDS.filter(hasLog))(
  'the log needs the same room on every slide of %s',
  (lesson) => {
    const measures = getSlides(decode(read(lesson))).map((_, i) => {
      const { model, columnCount } = logAt(lesson, i + 1, false, { diagrams: ['timeline', 'log'] });
      expect(model.columnCount - model.forgottenCount).toBeLessThanOrEqual(columnCount);
      return measureLog(model, columnCount);
    });
    expect(measures).toEqual(measures.map(() => measures[0]));
  },
);

test('a lesson leaves forgotten cells blank', () => {
  const [cell] = logAt('course/08-garbage-collection-min', -1).cells(0);
  expect(cell).toMatchObject({ kind: 'forgotten', value: null });
});

test('marks the servers that are cut off', () => {
  const lesson = 'course/12-leader-garbage-collection-five';
  expect(
    logAt(lesson, 1)
      .model.rows.map(({ detail }) => detail)
      .join(''),
  ).toBe('');
  const { rows } = logAt(lesson, 1, false, { diagrams: ['log'] }).model;
  expect(rows.map(({ detail }) => detail)).toEqual(['leader', 'cut off', '', 'cut off', '']);
});

describe('what a later slide introduces', () => {
  const listReserved = (lesson: string, slide: number) =>
    logAt(lesson, slide).model.fields.flatMap(({ id, isReserved }) => (isReserved ? id : []));

  test('a field keeps its room until a slide points at it', () => {
    const lesson = 'course/08-garbage-collection-min';
    expect([1, 2, 3].map((slide) => listReserved(lesson, slide))).toEqual([['min'], [], []]);
  });

  test('a store also appears once it holds something', () => {
    const options = { logParts: ['store'], introducedParts: [] } as const;
    const isReserved = (slide: number) =>
      logAt('course/05-replicated-log-store', slide, false, options).model.fields[0]?.isReserved;
    expect([isReserved(1), isReserved(-1)]).toEqual([true, false]);
  });

  test.each([
    ['course/08-garbage-collection-min', 2],
    ['course/12-leader-garbage-collection', 3],
  ])('the boundary of %s appears on slide %i', (lesson, slide) => {
    const hasBoundary = (at: number) =>
      logAt(lesson, at).model.rows.some(({ boundary }) => boundary);
    expect([hasBoundary(slide - 1), hasBoundary(slide)]).toEqual([false, true]);
  });
});

test.each([
  ['course/12-leader-garbage-collection', 3],
  ['course/12-leader-garbage-collection-three', 4],
])('%s has only the %i columns that it uses', (lesson, count) => {
  expect([1, -1].map((slide) => logAt(lesson, slide).columnCount)).toEqual([count, count]);
});

test('beside a timeline, a long log keeps no room for the slots that it will forget', () => {
  const count = (...diagrams) =>
    logAt('course/08-garbage-collection-min', 1, false, { diagrams }).columnCount;
  expect([count('timeline', 'log'), count('log')]).toEqual([4, 5]);
});

test('names the majorities that chose two values', () => {
  expect(logAt('course/13-reconfiguration', -1).model.notes).toMatchObject([
    { value: { text: 'X' }, text: 'majority of S3, S4, S5' },
    { value: { text: 'Y' }, text: 'majority of S4, S5, S6' },
  ]);
});

test('the active leader is marked, but not one that has crashed or is still in an election', () => {
  const leaders = (slide: number) =>
    logAt('course/10-takeover-no-op', slide, false, { diagrams: ['log'] }).model.rows.flatMap(
      ({ name, isLeader }) => (isLeader ? name : []),
    );
  expect([1, 2, 6, 7, 8].map(leaders)).toEqual([[], ['S3'], ['S3'], [], ['S1']]);
});

test('a crashed server’s cell looks the same after a value is chosen in its slot', () => {
  const [before, after] = [1, 2].map((slide) => logAt('course/06-holes-no-op', slide).cells(1));
  expect(after?.[0]?.accessibleName).not.toBe(before?.[0]?.accessibleName);
  expect(getCellText(after?.[0])).toBe(getCellText(before?.[0]));
  expect(getCellText(after?.[1])).not.toBe(getCellText(before?.[1]));
});

test('a chosen value that would answer the question is replaced by a question mark', () => {
  const { model, cells } = logAt('course/06-holes-recovery', 2, true, { chosenSlots: [1] });
  const chosen = [0, 1].map((column) => model.getColumn(column).chosen);
  expect(chosen).toMatchObject([{ isHidden: true, values: [] }, { values: [{ text: 'k+=b' }] }]);
  expect(cells(0).filter(({ accessibleName }) => accessibleName.includes('chosen'))).toEqual([]);
  expect(chosen[0]?.accessibleName).toBe('instance 0, hidden');
});

test('a slide can point at what a server has heard from one other', () => {
  const heard = logAt('course/08-done-and-min', 5).values('heard');
  expect(heard.map(({ highlight }) => highlight)).toEqual([undefined, undefined, undefined]);
  expect(heard.map(({ entries }) => entries.findIndex(({ isLit }) => isLit))).toEqual([2, -1, -1]);
});
