import { describe, expect, test } from 'vitest';
import { scenario } from '#testing/engine/scenario/cluster.testkit';
import { openTestPage } from '#testing/web/startup/createPageSession.testkit';
import {
  getCurrentPlaylist,
  openPlaylistText,
  serializePlaylist,
} from '../../../web/services/course/playlists.ts';
import type { PageOptions } from '../../../web/services/pageSession.ts';
import { parseUrlOptions } from '../../../web/services/url/urlHash.ts';
import { encodePlaylistLink } from '../../scenario/sharing/link/playlistLink.ts';
import { isSlidePending } from './playlistPlayer.ts';
import { startsNewRun } from './playlistSlides.ts';

const order = (slides: readonly object[], more: object = {}) =>
  JSON.stringify({ format: 'paxoscope-order/1', title: 'Lecture 5', beats: slides, ...more });

const SILENT = {
  format: 'paxoscope/1',
  title: 'Silent',
  cluster: { protocol: 'basic', peers: 3 },
  script: [],
};

/** Two consecutive slides, one from another lesson, and an earlier one. */
const LECTURE = order([
  { scenario: 'introduction', beat: 1 },
  { scenario: 'introduction', beat: 2, notes: 'Ask who is awake.' },
  { scenario: 'multi/hole-takeover', beat: 3 },
  { scenario: 'introduction', beat: 8 },
]);

async function openLecture(file = LECTURE, outside: Partial<PageOptions> = {}) {
  const page = await openTestPage('view=stage', { prefersReducedMotion: () => true, ...outside });
  const { session, state } = page;
  if (file) await session.scenarios.openText(file);
  return {
    ...page,
    /** The playlist index, the lesson and its 1-based slide number. */
    at: () => [session.order.getState()?.at, state().scenarioId, state().lesson.slide + 1],
    asked: () => state().lesson.question !== null,
  };
}

describe('a playlist', () => {
  test('plays slide by slide, across lessons', async () => {
    const { session, at, state } = await openLecture();
    const { next, back } = session.lessonPlayer;
    expect([at(), state().lesson.isAtSlideStart]).toEqual([[0, 'introduction', 1], true]);
    next();
    expect(at()).toEqual([1, 'introduction', 2]);
    next();
    expect(at()).toEqual([2, 'multi/hole-takeover', 3]);
    next();
    expect(at()).toEqual([3, 'introduction', 8]);
    next();
    expect([at(), session.lessonPlayer.isOver()]).toEqual([[3, 'introduction', 8], true]);
    back();
    expect(at()).toEqual([2, 'multi/hole-takeover', 3]);
    back();
    back();
    back();
    expect(at()).toEqual([0, 'introduction', 1]);
  });

  test('is navigated by number, clamped at both ends', async () => {
    const { session, at } = await openLecture();
    session.lessonPlayer.goToSlide(2);
    expect(at()).toEqual([2, 'multi/hole-takeover', 3]);
    session.lessonPlayer.goToSlide(Number.POSITIVE_INFINITY);
    expect(at()).toEqual([3, 'introduction', 8]);
    session.lessonPlayer.goToSlide(-1);
    expect(at()).toEqual([0, 'introduction', 1]);
  });

  test('stops for questions only between consecutive slides', async () => {
    const { session, asked, at } = await openLecture(
      order([1, 2, 3, 5].map((slide) => ({ scenario: 'introduction', beat: slide }))),
    );
    const { next } = session.lessonPlayer;
    next();
    next();
    expect([asked(), at()]).toEqual([true, [1, 'introduction', 2]]);
    next();
    next();
    expect([asked(), at()]).toEqual([false, [3, 'introduction', 5]]);
  });

  test('stays at the later occurrence of slides that it repeats', async () => {
    const { session, at } = await openLecture(
      order([1, 2, 5, 1, 2].map((slide) => ({ scenario: 'introduction', beat: slide }))),
    );
    const { goToSlide, next, back } = session.lessonPlayer;
    goToSlide(3);
    next();
    expect(at()).toEqual([4, 'introduction', 2]);
    back();
    expect(at()).toEqual([3, 'introduction', 1]);
  });

  test('waits for a what-if', async () => {
    const { session, state, at } = await openLecture();
    session.lessonPlayer.goToSlide(2);
    session.lessonPlayer.perform({ type: 'crash', node: 2 }, 'Killed S2.');
    session.lessonPlayer.next();
    expect(state().lesson.leftAtSlide).toBe(2);
    session.lessonPlayer.returnToLesson();
    expect([state().lesson.leftAtSlide, at()]).toEqual([null, [2, 'multi/hole-takeover', 3]]);
  });

  test('ends when something else is opened', async () => {
    const { session } = await openLecture();
    await session.scenarios.openById('lost-decision');
    expect(session.order.getState()).toBeNull();
    session.lessonPlayer.next();
    expect(session.store.getState().lesson.slide).toBe(1);
  });

  test('accepts inline scenarios, whether or not they are stepped by slides', async () => {
    const { title, cluster } = scenario([]);
    const script = [{ say: 'One' }, { run: 5 }, { say: 'Two' }];
    const own = {
      format: 'paxoscope/1',
      title,
      cluster: { protocol: cluster.protocol, peers: 3 },
      script,
    };
    const { session, state } = await openLecture(
      order([2, 1].map((slide) => ({ scenario: own, beat: slide }))),
    );
    expect([state().lesson.text, session.layout.getState().view]).toEqual(['Two', 'stage']);
    session.lessonPlayer.next();
    expect(state().lesson.text).toBe('One');
    const written = serializePlaylist(await getCurrentPlaylist(session));
    await session.scenarios.openText(written);
    expect([state().lesson.text, state().problem]).toEqual(['Two', null]);
  });
});

describe('a playlist with title and text slides', () => {
  const ENTRIES = [
    { title: 'Paxos', text: 'Week 5', notes: 'Welcome.' },
    { scenario: 'lost-decision' },
    { heading: 'So far', text: '- one\n- two' },
    { scenario: 'introduction', beat: 4 },
    { text: 'Questions?' },
  ];

  test('steps through every slide once, in both directions', async () => {
    const { session, at } = await openLecture(order(ENTRIES));
    const { next, back, isOver } = session.lessonPlayer;
    const seen = [at()];
    while (!isOver()) {
      next();
      seen.push(at());
    }
    // Behind a title is the next run, and behind a text the previous one.
    expect(seen).toEqual([
      [0, 'lost-decision', 1],
      ...[1, 2, 3, 4, 5, 6].map((slide) => [slide, 'lost-decision', slide]),
      [7, 'lost-decision', 6],
      [8, 'introduction', 4],
      [9, 'introduction', 4],
    ]);
    for (const expected of seen.toReversed().slice(1)) {
      back();
      expect(at()).toEqual(expected);
    }
  });

  test('marks only the slide on which the run changes', async () => {
    const { session } = await openLecture(order(ENTRIES));
    const { slides } = await getCurrentPlaylist(session);
    expect([...slides.keys()].filter((at) => startsNewRun(slides, at))).toEqual([8]);
  });

  test('is saved without loss', async () => {
    const { session } = await openLecture(order(ENTRIES));
    const before = await getCurrentPlaylist(session);
    await session.scenarios.openText(serializePlaylist(before));
    expect((await getCurrentPlaylist(session)).slides).toEqual(before.slides);
    expect(before.slides[0]).toMatchObject({ heading: 'Paxos', text: 'Week 5', notes: 'Welcome.' });
  });

  test('needs no scenario', async () => {
    const { session } = await openLecture(order([{ title: 'A' }, { text: 'B' }]));
    session.lessonPlayer.next();
    expect([session.order.getState()?.at, session.lessonPlayer.isOver()]).toEqual([1, true]);
  });
});

test('an omitted slide is hidden while a slow machine simulates up to the wanted one', async () => {
  const waiting: ((now: number) => void)[] = [];
  let time = 0;
  // Every event uses up a frame's time budget.
  const frames = { request: (draw) => void waiting.push(draw), now: () => (time += 100) };
  const { session, state } = await openLecture(LECTURE, { frames });
  const drawn = new Set<string>();
  for (const index of [2, 3]) {
    session.lessonPlayer.goToSlide(index);
    for (let isLast = false; !isLast; waiting.shift()?.(time)) {
      isLast = state().work === null;
      const isHidden = isSlidePending(session.order.getState(), state());
      drawn.add(isHidden ? 'nothing' : `${state().scenarioId} ${state().lesson.slide + 1}`);
    }
  }
  expect([...drawn]).toEqual(['nothing', 'multi/hole-takeover 3', 'introduction 8']);
});

test('a jump into another run stays on its slide, wherever a slow frame interrupts it', async () => {
  const waiting: ((now: number) => void)[] = [];
  let time = 0;
  let readsUntilDelay = 0;
  const now = () => (time += --readsUntilDelay === 0 ? 100 : 0);
  const frames = { request: (draw) => void waiting.push(draw), now };
  // The second and third slides of this run begin at the same event.
  const id = 'course/10-takeover-no-op';
  const slides = [
    { scenario: 'introduction', beat: 1 },
    { scenario: id, beat: 2 },
    { scenario: id, beat: 3 },
  ];
  const { session, at } = await openLecture(order(slides), { frames });
  for (const reads of [2, 10, 22]) {
    session.lessonPlayer.goToSlide(0);
    readsUntilDelay = reads;
    session.lessonPlayer.goToSlide(2);
    for (const draw of waiting.splice(0)) draw(time);
    expect(at()).toEqual([2, id, 3]);
  }
});

test('a lone scenario ends at its last slide, although its script goes on', async () => {
  const script = [{ say: 'Only' }, { start: { peer: 'S1', seq: 0, value: 'x' } }, { run: 100 }];
  const file = { ...SILENT, playback: { speed: 0.1, step: 'beats' }, script };
  const { session, state } = await openLecture(JSON.stringify(file));
  session.lessonPlayer.next();
  expect([state().eventIndex, state().toast?.text]).toEqual([0, 'This was the last slide.']);
});

describe('a playlist is preserved', () => {
  test('across a reload, at its slide', async () => {
    let kept: { file: string; at: number } | null = null;
    const orderStorage = {
      load: () => kept,
      save: (now: typeof kept) => {
        kept = now;
      },
    };
    const { session } = await openLecture(LECTURE, { playlistStorage: orderStorage });
    session.lessonPlayer.goToSlide(2);
    const run = session.sharing.share();
    const text = run.ok ? run.text : '';
    const tabState = { load: () => text, save: () => {}, onIdle: () => {} };
    const again = await openLecture('', { playlistStorage: orderStorage, tabState });
    expect(again.at()).toEqual([2, 'multi/hole-takeover', 3]);
    again.session.lessonPlayer.next();
    expect(again.at()).toEqual([3, 'introduction', 8]);
  });

  test('in a link, which opens the presentation', async () => {
    const encoded = encodePlaylistLink(LECTURE);
    const link = parseUrlOptions(`#order=${encoded.ok ? encoded.text : ''}`);
    const { at, session } = await openLecture('', { link });
    expect([at(), session.layout.getState().view]).toEqual([[0, 'introduction', 1], 'stage']);
  });
});

test.each([
  [
    'another version',
    order([], { format: 'paxoscope-order/2' }),
    /^\/format: .*paxoscope-order\/1/,
  ],
  ['no slides', order([]), /^\/beats: expected at least one slide/],
  ['an unknown scenario', order([{ scenario: 'nix', beat: 1 }]), /^\/beats\/0\/scenario: .*"nix"/],
  [
    'a number that names no scenario',
    order([{ scenario: 2 }], { scenarios: [SILENT] }),
    /^\/beats\/0\/scenario: "scenarios" has no number 2/,
  ],
  [
    'a bad scenario in the list',
    order([{ scenario: 1 }], { scenarios: [{ format: 'paxoscope/1' }] }),
    /^\/scenarios\/0: missing/,
  ],
  ['an unknown lesson', order([{ lesson: 'nix' }]), /^\/beats\/0\/lesson: .*"nix"/],
  ['a heading without text', order([{ heading: 'A' }]), /^\/beats\/0: missing "text"/],
  ['a misspelt key', order([{ title: 'A', txt: 'B' }]), /^\/beats\/0\/txt: .*"text"/],
  [
    'too many slides',
    order(Array(63).fill({ scenario: 'introduction' })),
    /^\/beats\/62: expected at most 500 slides/,
  ],
  [
    'a slide too far',
    order([{ scenario: 'introduction', beat: 9 }]),
    /^\/beats\/0\/beat: .*1 to 8, found 9/,
  ],
  [
    'slide 0',
    order([{ scenario: 'introduction', beat: 0 }]),
    /^\/beats\/0\/beat: .*from 1, found 0/,
  ],
  [
    'a bad scenario',
    order([{ scenario: { format: 'paxoscope/1' }, beat: 1 }]),
    /^\/beats\/0\/scenario: missing/,
  ],
  [
    'a scenario without slides',
    order([{ scenario: SILENT, beat: 1 }]),
    /^\/beats\/0\/beat: .*no slides/,
  ],
])(
  '%s is rejected with location and reason, and the lecture continues',
  async (_, file, reason) => {
    const { session, state, at } = await openLecture();
    await openPlaylistText(session, file);
    expect(state().problem?.reason).toMatch(reason);
    expect(at()).toEqual([0, 'introduction', 1]);
  },
);
