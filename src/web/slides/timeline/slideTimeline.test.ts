import { describe, expect, test } from 'vitest';
import { resolveSlideHighlight } from '#engine/narration/facts/focus/slideHighlight';
import { decodeScenario } from '#engine/scenario/format/index';
import { resolveSlideOptions } from '#engine/session/lesson/slideOptions';
import { DEFAULT_PREFERENCES } from '#engine/session/state/preferences';
import { getText } from '../../diagrams/timeline/types/marks.ts';
import { createThumbnailSession } from '../../screens/presentation/deck/thumbnailSessions.ts';
import { buildSlideTimeline, findFocusStep } from './slideTimeline.ts';

const send = (verb) => (kind, from, to) => ({ [verb]: { kind, from, to } });
const [deliver, drop] = [send('deliver'), send('drop')];
const say = (keys = {}) => ({ say: { text: 'A slide.', show: ['timeline'], ...keys } });
const START = { start: { peer: 'S1', seq: 0, value: 'x' } };
const PHASE_1 = [START, deliver('prepare', 'S1', 'S2'), deliver('promise', 'S2', 'S1')];

/** The timeline of the script's last slide. */
function draw(script, cluster = {}, question = null, leftAtEvent = null) {
  const decoded = decodeScenario(
    JSON.stringify({
      format: 'paxoscope/1',
      title: 'Test',
      cluster: { protocol: 'basic', edition: 3, peers: 3, delivery: 'manual', ...cluster },
      playback: { speed: 1, step: 'beats' },
      script,
    }),
  );
  if (!decoded.ok) throw new Error(decoded.reason);
  const slide = script.filter((step) => step.say).length - 1;
  const { store, record } = createThumbnailSession(decoded.scenario, slide, DEFAULT_PREFERENCES);
  const state = store.getState();
  const options = resolveSlideOptions(decoded.scenario, { slide, question });
  const model = buildSlideTimeline(
    { ...state, records: record, vocabulary: 'papers' },
    findFocusStep(state, record.getSlideEventIndex),
    options,
    resolveSlideHighlight(state.snapshot, options.point, state.trace.messages),
    leftAtEvent,
  );
  return {
    model,
    arrows: model.arrows?.map(({ lines, to, status, focus }) =>
      [getText(lines), `to ${to}`, status, focus].filter(Boolean).join(', '),
    ),
    notes: model.notes?.map(({ lines }) => getText(lines)),
    waits: model.waits?.map(({ label }) => label),
  };
}

test('without keys, a slide draws its dropped messages and the timer that fired', () => {
  const script = [START, drop('prepare', 'S1', 'S2'), { fire: { peer: 'S1', timer: 'retry 0' } }];
  const { arrows, waits } = draw([...script, say()]);
  expect(arrows).toContain('prepare 1.S1, to 2, dropped');
  expect(waits).toEqual(['timed out']);

  const hidden = draw([...script, say({ hide: ['dropped', 'timers', { to: 'S3' }] })]);
  expect([hidden.arrows, hidden.waits]).toEqual([['prepare 2.S1, to 2, pending'], []]);
  expect(draw([...script, say({ draw: ['timers'] })]).waits).toEqual([
    expect.stringMatching(/^timed out: \d+ ms$/),
    expect.stringMatching(/^waits up to \d+ ms$/),
  ]);
});

test('earlier messages are past, unless the slide points at them', () => {
  const script = [...PHASE_1, say(), deliver('accept', 'S1', 'S2')];
  expect(draw([...script, say({ point: [{ sent: { kind: 'promise' } }] })]).arrows).toEqual([
    'prepare 1.S1, to 2, delivered, past',
    'promise 1.S1 nothing accepted, to 1, delivered, pointed',
    'accept 1.S1 x, to 2, delivered',
    'accepted 1.S1, to 1, pending',
  ]);
  expect(draw([...script, say({ hide: ['past'] })]).arrows).toHaveLength(2);
});

test('a hidden message takes its note along, but not the end of a client’s wait', () => {
  const script = [...PHASE_1, deliver('accept', 'S1', 'S2')];
  expect(draw([...script, say({ hide: [{ kind: 'accept' }] })]).notes.join()).not.toContain('★');
  expect(draw([...script, say({ hide: [{ seq: 0 }] })]).notes).toEqual([]);

  const put = { call: { clerk: 'C1', op: 'put', key: 'k', value: 'x' } };
  const { model } = draw([put, { run: 500 }, say({ hide: [{ kind: 'reply' }] })], {
    clerks: 1,
    delivery: 'auto',
  });
  expect(model.spans).toMatchObject([{ kind: 'calling', to: expect.anything() }]);
});

test('messages whose labels are hidden stay, as past ones', () => {
  expect(
    draw([...PHASE_1, say({ hide: [{ labels: { kind: 'prepare' } }] })]).arrows.slice(0, 2),
  ).toEqual(['prepare 1.S1, to 2, delivered, past', 'promise 1.S1, to 1, delivered']);
});

test('a what-if draws what follows from it, also on a hidden link', () => {
  const script = [...PHASE_1, deliver('accept', 'S1', 'S2')];
  const keys = { hide: [{ to: 'S3' }, { kind: 'prepare' }, { kind: 'accepted' }] };
  expect(draw([...script, say(keys)], {}, null, 3).arrows).toEqual([
    'promise 1.S1, to 1, delivered',
    'accept 1.S1 x, to 2, delivered',
    'accept 1.S1 x, to 3, pending',
    'accepted 1.S1, to 1, pending',
  ]);
});

test('a what-if that stops at a resend draws it', () => {
  const fire = (timer) => ({ fire: { peer: 'S1', timer } });
  const script = [
    fire('heartbeatCheck'),
    fire('heartbeatCheck'),
    deliver('p1a', 'S1', 'S2'),
    drop('p1b', 'S2', 'S1'),
    fire('heartbeatCheck'),
    say(),
  ];
  const countPrepares = (leftAtEvent) =>
    draw(script, { protocol: 'multi' }, null, leftAtEvent).model.arrows.filter(
      ({ category, to }) => category === 'prepare' && to === 2,
    ).length;
  expect([countPrepares(null), countPrepares(4)]).toEqual([1, 2]);
});

test('a message that a later slide delivers stays in view, pale', () => {
  const first = [...PHASE_1, say({ point: [{ message: { kind: 'accept', to: 'S2' } }] })];
  const late = 'prepare 1.S1, to 3, pending, past';
  const ask = { ask: { question: 'Next?', options: ['a', 'b'], answer: 0, because: 'So.' } };
  expect(draw(first).arrows).not.toContain(late);
  expect(draw([...first, deliver('prepare', 'S1', 'S3'), ask]).arrows).toContain(late);
});

test('a slide on which nothing happens keeps the focus of the one before', () => {
  expect(draw([...PHASE_1, say(), say()]).arrows).toEqual(draw([...PHASE_1, say()]).arrows);
});

test('a question hides the star, unless it asks for it', () => {
  const script = [...PHASE_1, deliver('accept', 'S1', 'S2'), say()];
  const hasStar = (question) => draw(script, {}, question).notes.includes('★ x is chosen');
  expect([null, { step: 9 }, { step: 9, draw: ['chosen'] }].map(hasStar)).toEqual([
    true,
    false,
    true,
  ]);
});

test('a message names the Done that rides on it only on request', () => {
  const script = [{ done: { peer: 'S1', seq: 0 } }, { start: { peer: 'S1', seq: 1, value: 'x' } }];
  expect(draw([...script, say()]).arrows.join()).not.toContain('Done');
  expect(draw([...script, say({ draw: ['piggyback'] })]).arrows.join()).toContain('with Done 0');
});

test('heartbeats that change nothing are drawn on request, or if nothing else happens', {
  tags: ['slow'],
}, () => {
  const cluster = { protocol: 'multi', delivery: 'auto', clerks: 1 };
  const countHeartbeats = (...steps) =>
    draw([{ run: 1000 }, say(), ...steps], cluster).model.arrows.filter(
      ({ category, focus }) => category === 'heartbeat' && focus !== 'past',
    ).length;
  const busy = [{ call: { clerk: 'C1', op: 'put', key: 'k', value: 'x' } }, { run: 500 }];
  expect(countHeartbeats({ run: 200 }, say())).toBeGreaterThan(0);
  expect(countHeartbeats(...busy, say({ draw: ['heartbeats'] }))).toBeGreaterThan(
    countHeartbeats(...busy, say()),
  );
});

test('a server says why it answers a retry without a round', () => {
  const call = { call: { clerk: 'C1', op: 'append', key: 'k', value: 'x', to: ['S1'] } };
  const round = [
    ...[deliver('prepare', 'S1', 'S2'), deliver('promise', 'S2', 'S1')],
    ...[deliver('accept', 'S1', 'S2'), deliver('accepted', 'S2', 'S1')],
  ];
  const request = deliver('request', 'C1', 'S1');
  const { notes, model } = draw(
    [
      ...[call, request, ...round, { fire: { peer: 'S1', timer: 'poll' } }, say()],
      ...[drop('reply', 'S1', 'C1'), { fire: { peer: 'C1', timer: 'clerkRetry' } }, request, say()],
    ],
    { clerks: 2 },
  );
  expect(notes).toContain('already applied');
  expect(model.lanes.map(({ name }) => name)).toEqual(['C1', 'S1', 'S2', 'S3']);
  expect(model.spans).toMatchObject([{ kind: 'calling', to: null }]);
});

test('the heartbeat and the reply that lead to a catch-up are drawn, though they are routine', () => {
  const fire = (timer) => ({ fire: { peer: 'S1', timer } });
  const { model } = draw(
    [
      ...[fire('heartbeatCheck'), fire('heartbeatCheck')],
      ...[
        deliver('p1a', 'S1', 'S2'),
        deliver('p1b', 'S2', 'S1'),
        { propose: { peer: 'S1', value: 'x' } },
      ],
      ...[drop('p2a', 'S1', 'S3'), deliver('p2a', 'S1', 'S2'), deliver('p2b', 'S2', 'S1')],
      ...[fire('heartbeat'), drop('heartbeat', 'S1', 'S3'), fire('heartbeat')],
      ...[deliver('heartbeat', 'S1', 'S3'), deliver('heartbeat-reply', 'S3', 'S1')],
      say({ show: ['timeline', 'log'], point: [{ sent: { kind: 'decision' } }] }),
    ],
    { protocol: 'multi' },
  );
  expect(model.arrows.slice(-3)).toMatchObject([
    { category: 'heartbeat', to: 3, status: 'delivered', focus: 'past' },
    { category: 'heartbeat-reply', from: 3, focus: 'past' },
    { category: 'decided', to: 3, focus: 'pointed' },
  ]);
});

describe('beside the log', () => {
  const put = (value) => [
    { call: { clerk: 'C1', op: 'put', key: 'k', value, to: ['S1'] } },
    { run: 500 },
  ];
  const drawPuts = (values, keys = {}) =>
    draw([...values.flatMap(put), say({ show: ['timeline', 'log'], ...keys })], {
      clerks: 1,
      delivery: 'auto',
    });
  const listStrong = ({ model }) => [
    ...new Set(model.arrows.flatMap(({ category, focus }) => (focus === 'past' ? [] : category))),
  ];

  test('a finished round is pale on a slide that points at something else', () => {
    const plain = drawPuts(['x']);
    const pointing = drawPuts(['x'], { point: [{ sent: { kind: 'accept' } }] });
    expect(listStrong(plain)).toEqual([
      'request',
      'prepare',
      'promise',
      'accept',
      'accepted',
      'decided',
      'reply',
    ]);
    expect(listStrong(pointing)).toEqual(['request', 'accept', 'reply']);
    expect(pointing.arrows).toHaveLength(plain.arrows.length);
  });

  test('a lane says what was applied only if the slide points at that store alone', () => {
    const getNotes = (...servers) =>
      drawPuts(['x'], { point: servers.map((server) => ({ server, part: 'store' })) }).notes;
    expect([getNotes('S1'), getNotes('S1', 'S2')]).toEqual([['applied k=x'], []]);
  });

  test('a long setup leaves its last round, and hidden clients leave no lane', () => {
    const { model } = drawPuts(['x', 'y', 'z'], {
      point: [{ chosen: 2 }],
      hide: [{ kind: 'request' }, { kind: 'reply' }],
    });
    expect(model.arrows).toHaveLength(10);
    expect(getText(model.arrows[0].lines)).toBe('prepare 1.S1 instance 2');
    expect(model.lanes.map(({ name }) => name)).toEqual(['S1', 'S2', 'S3']);
  });
});

test('a quorum frames the latest column in which all its servers agreed', () => {
  const slide = say({ draw: ['marks'], point: [{ quorum: ['S1', 'S2'] }] });
  const listFramed = (script) =>
    draw([...script, slide])
      .model.columns.columns.filter(({ quorum }) => quorum)
      .map(({ heading }) => getText([heading[0]]));

  // S1 has accepted its own proposal by now, but S2 has only promised.
  expect(listFramed(PHASE_1)).toEqual(['prepare 1.S1']);
  expect(listFramed([...PHASE_1, deliver('accept', 'S1', 'S2')])).toEqual(['accept 1.S1']);
});

test('a slide has phase headings only by its key, and not while it hides what is chosen', () => {
  const listHeadings = (keys) =>
    (draw([...PHASE_1, say(keys)]).model.phases ?? []).map(({ heading }) => getText([heading]));

  expect(listHeadings({})).toEqual([]);
  expect(listHeadings({ draw: ['phases'] })).toEqual(['prepare 1.S1', 'accept 1.S1 x']);
  expect(listHeadings({ draw: ['phases'], hide: ['chosen'] })).toEqual([]);
});
