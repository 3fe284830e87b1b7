import { cross, range } from 'd3-array';
import { expect, test } from 'vitest';
import { getSlotFacts } from '#engine/safety/recordFacts';
import { createReader, getReadingMs } from '#engine/session/playback/pacing/readingTime';
import { getLogCell } from '#engine/snapshot/logCells';
import { getProtocolLabels } from '#engine/snapshot/protocolLabels';
import { keyedHash } from '#lib/random';
import { getMessageCategory } from '#protocols/registry/messages';
import { anyOf, asText, says, startsWith } from '#testing/captions.testkit';
import { sampleCases } from '#testing/lib/scale.testkit';
import { buildLogModel } from '../../diagrams/log/model/buildLogModel.ts';
import { buildFocusedTimeline } from '../../diagrams/timeline/model/focusedTimeline.ts';
import { getText } from '../../diagrams/timeline/types/marks.ts';
import { CHAPTERS, findFilmPosition } from './chapters.ts';
import { createLiveRun, MAX_LIVE_EVENTS } from './liveRun.ts';

const FRAME_MS = 50;

function start() {
  let now = 0;
  const requested = [];
  const run = createLiveRun({ request: (callback) => requested.push(callback), now: () => now });
  const sentences = [];
  run.setRunning(true);
  const state = () => run.session.store.getState();
  const answered = () =>
    state().snapshot.facts.calls.filter(({ returnedAt }) => returnedAt !== null).length;
  const sentence = () => run.getSentence(state());
  function play(seconds, onChange = () => {}) {
    let read = null;
    for (const end = now + 1000 * seconds; now < end;) {
      now += FRAME_MS;
      for (const callback of requested.splice(0)) callback(now);
      // Home, too, is drawn again only when the state has changed.
      if (state() === read) continue;
      read = state();
      if (sentence() !== sentences.at(-1)?.text)
        sentences.push({ text: sentence(), at: now, ...findFilmPosition(state()) });
      onChange();
    }
  }
  /** Plays until the first request has been answered, so that its whole round can be clicked. */
  function playFirstRound() {
    while (state().player !== 'resting') play(FRAME_MS / 1000);
  }
  /** Plays until the last caption is on the screen. */
  function playFilm(onChange) {
    const isOver = () => state().player === 'resting' && findFilmPosition(state()).chapter === 4;
    while (!isOver() && now < 200_000) play(FRAME_MS / 1000, onChange);
  }
  function toggleServer(node) {
    const isCrashed = state().snapshot.world.nodes[node - 1].status === 'crashed';
    run.perform({ type: isCrashed ? 'restart' : 'crash', node }, '');
  }
  return {
    run: { ...run, toggleServer },
    sentences,
    sentence,
    state,
    answered,
    play,
    playFirstRound,
    playFilm,
    isResting: () => requested.length === 0,
  };
}

test('the first frame is the first request, with its accepts halfway', () => {
  const { run, state, sentence } = start();
  const { snapshot } = state();
  // These words belong to Home's opening sentence.
  expect(sentence()).toBe('A majority promised, so S1 asks all to accept a=1.');
  expect([1, 2, 3].map((server) => getLogCell(snapshot, server, 0).state)).toEqual([
    'accepted',
    'promised',
    'promised',
  ]);
  expect(snapshot.world.wires).toHaveLength(2);
  expect(run.session.clock.now() - snapshot.world.now).toBe(5000);
});

test('each chapter adds its one idea, and is played to its end', { tags: ['slow'] }, () => {
  const { sentences, state, playFilm } = start();
  playFilm();
  expect(getSlotFacts(state().snapshot.facts, 3).chosen[0].value).toBe('no-op');
  const ideas = [
    says.answered({ value: 'a=1' }),
    says.minMoves(),
    /S1 crashes/,
    says.hole({ place: 'Instance 3' }),
    /no-op/,
  ];
  const firstMentions = ideas.map((idea) => sentences.find(({ text }) => idea.test(text)));
  expect(firstMentions.map(({ chapter }) => chapter)).toEqual([0, 1, 2, 3, 4]);
  expect(sentences.at(-1).text).toMatch(says.noOpFilledHole({ place: 'instance 3' }));
  for (const chapter of CHAPTERS.keys()) {
    const told = sentences.filter((one) => one.chapter === chapter);
    expect(told.length).toBeGreaterThan(3);
    expect(told.at(-2).progress).toBeLessThan(1);
    expect(told.at(-1).progress).toBeGreaterThan(0.7);
  }
});

test('a chapter that is chosen plays as in the film, whatever the visitor has done', {
  tags: ['slow'],
}, () => {
  const film = start();
  film.playFilm();
  const { run, sentences, play } = start();
  for (const chapter of [4, 2, 3, 1]) {
    run.toggleServer(3);
    run.goToChapter(chapter);
    sentences.length = 0;
    play(8);
    const told = film.sentences.filter((one) => one.chapter >= chapter).slice(0, sentences.length);
    expect(sentences.map(({ text }) => text)).toEqual(told.map(({ text }) => text));
    expect(sentences[0].chapter).toBe(chapter);
    expect(sentences[1].at - sentences[0].at).toBeGreaterThanOrEqual(
      getReadingMs(sentences[0].text) - FRAME_MS,
    );
  }
  run.goToChapter(0);
  expect(run.getSentence(run.session.store.getState())).toMatch(
    startsWith(says.requestSent({ client: 'C1', value: 'a=1' })),
  );
});

test('the film starts over, unless that would take away what the visitor did', {
  tags: ['slow'],
}, () => {
  const { run, state, answered, play, playFilm, sentence } = start();
  run.goToChapter(4);
  playFilm();
  play(getReadingMs(sentence()) / 1000 + 0.5);
  expect([findFilmPosition(state()).chapter, answered()]).toEqual([0, 0]);

  run.goToChapter(4);
  run.perform({ type: 'drop', wire: state().snapshot.world.wires[0].id }, '');
  play(60);
  expect(findFilmPosition(state()).chapter).toBeNull();
  expect(answered()).toBeGreaterThan(4);
});

test('in the film, each caption’s slots and values are drawn below it', { tags: ['slow'] }, () => {
  const { run, sentence, state, playFilm } = start();
  const checked = new Set();
  playFilm(() => {
    const { snapshot, scenario } = state();
    const text = sentence();
    const filter = { slot: null, showsRoutine: false, showsPolls: false };
    const source = { ...state(), records: run.session.record, vocabulary: 'papers' };
    const { arrows } = buildFocusedTimeline(source, { filter, isBare: true });
    const labels = getProtocolLabels('basic');
    const log = buildLogModel({
      snapshot,
      scenario,
      labels,
      fields: [],
      notes: [],
      showsChosen: true,
      showsGarbageCollection: true,
    });
    // Home's log shows its last five columns.
    const first = Math.max(0, log.columnCount - 5);
    const columns = [0, 1, 2, 3, 4].map((i) => log.getColumn(first + i));
    const strong = arrows
      .filter(({ focus }) => focus !== 'past')
      .map(({ lines }) => getText(lines));
    for (const [value] of text.matchAll(/\b[ab]\+?=\w\b/g)) {
      expect(strong.join(' '), text).toContain(value);
      checked.add(value);
    }
    for (const [, slot] of text.matchAll(/nstance (\d+)/g)) {
      expect(
        columns.map((column) => column.slot),
        text,
      ).toContain(Number(slot));
      checked.add(slot);
    }
  });
  expect([...checked]).toEqual(
    expect.arrayContaining(['a=1', 'b=2', 'a+=z', 'b=3', '0', '1', '2', '3', '4']),
  );
});

test('the run waits for the reader', { tags: ['slow'] }, () => {
  const { sentences, playFilm } = start();
  playFilm();
  const getNeededMs = createReader();
  const cutShort = sentences
    .slice(0, -1)
    .filter(({ text, at }, i) => sentences[i + 1].at - at < getNeededMs(text) - FRAME_MS);
  expect(cutShort).toEqual([]);
});

test.each([1, 2, 3])(
  'the others go on after S%i crashes, whenever it does',
  { tags: ['slow'] },
  (server) => {
    for (const seconds of sampleCases([0, 2, 5, 7])) {
      const { run, sentence, state, answered, play } = start();
      play(seconds);
      if (state().snapshot.world.nodes[server - 1].status === 'crashed') continue;
      run.toggleServer(server);
      expect(sentence()).toMatch(`S${server} crash`);
      const before = answered();
      play(70);
      expect(answered()).toBeGreaterThan(before + 1);
      expect(state().snapshot.world.nodes[server - 1].status).toBe('crashed');
    }
  },
);

test('without a majority it says so, and answers nothing until a server is restarted', {
  tags: ['slow'],
}, () => {
  const { run, sentence, answered, play } = start();
  run.toggleServer(2);
  run.toggleServer(3);
  const before = answered();
  play(60);
  expect(sentence()).toBe(
    asText(says.noMajority({ up: 1, total: 3, verb: 'is', needed: 2 }), '. Restart S2.'),
  );
  expect(answered()).toBe(before);
  run.toggleServer(3);
  play(60);
  expect(answered()).toBeGreaterThan(before);
});

test('a paused run asks for no frames, and stays paused after a click', () => {
  const { run, state, play, isResting } = start();
  run.setRunning(false);
  run.toggleServer(2);
  const { eventIndex } = state();
  play(5);
  expect([state().eventIndex, isResting()]).toEqual([eventIndex, true]);
});

test.each([0, 5, 9])(
  'it holds still while an arrow is pointed at, after %i s',
  { tags: ['slow'] },
  (seconds) => {
    const { run, state, sentence, answered, play } = start();
    play(seconds);
    const before = [state().eventIndex, sentence()];
    run.setPointing(true);
    play(20);
    expect([state().eventIndex, sentence()]).toEqual(before);
    run.setPointing(false);
    play(20);
    expect(answered()).toBeGreaterThan(0);
  },
);

test.each([true, false])(
  'dropping any arrow of the first round has its outcome told (running: %s)',
  { tags: ['slow'] },
  (isRunning) => {
    const first = start();
    first.playFirstRound();
    const { messages, requests } = first.state().trace;
    const drawn = messages.filter(
      ({ sentEventIndex, message }) =>
        getMessageCategory(message) !== 'ack' && sentEventIndex >= requests.at(-1).eventIndex,
    );
    expect(drawn).toHaveLength(12);
    for (const { id, endEventIndex } of sampleCases(drawn)) {
      const { run, sentences, answered, play, playFirstRound } = start();
      playFirstRound();
      run.setRunning(isRunning);
      run.perform({ type: 'drop', wire: id }, '', endEventIndex - 1);
      play(50);
      const beforeNext = sentences
        .map(({ text }) => text)
        .join('\n')
        .split(/\n.*b=2/)[0];
      expect(beforeNext.split('\n').at(-1)).toMatch(
        anyOf(
          says.stillMajority(),
          asText(says.staysChosen()),
          says.retried({ client: 'C1' }),
          says.caughtUp(),
        ),
      );
      expect(answered() > 1).toBe(isRunning);
    }
  },
);

test.each([true, false])(
  'a crash at any moment of the first round is told (running: %s)',
  { tags: ['slow'] },
  (isRunning) => {
    const first = start();
    first.playFirstRound();
    const { trace, eventIndex } = first.state();
    const moments = range(trace.requests.at(-1).eventIndex, eventIndex + 1);
    for (const [at, node] of sampleCases(cross(moments, [1, 2, 3]))) {
      const { run, sentences, answered, play, playFirstRound } = start();
      playFirstRound();
      run.setRunning(isRunning);
      run.perform({ type: 'crash', node }, '', at);
      play(70);
      expect(sentences.map(({ text }) => text).join()).toMatch(
        anyOf(
          says.retried({ client: 'C1' }),
          says.hadToAdopt(),
          says.noOpFilledHole(),
          says.stillMajority(),
          says.majorityReachable(),
          /vote still counts|stays chosen|on its way/,
        ),
      );
      expect(answered() > 1, `S${node} after event ${at}`).toBe(isRunning);
    }
  },
);

test.each([true, false])(
  'an accept of the first frame can be dropped (running: %s)',
  (isRunning) => {
    const { run, state, sentences, play } = start();
    run.setRunning(isRunning);
    run.perform({ type: 'drop', wire: state().snapshot.world.wires[0].id }, '');
    play(20);
    expect(sentences.map(({ text }) => text).join()).toMatch(says.stillMajority());
  },
);

test('a paused run that loses its majority says so and rests', () => {
  const { run, sentence, play, isResting } = start();
  play(5);
  run.setRunning(false);
  const { eventIndex } = run.session.store.getState();
  for (const node of [2, 3]) run.perform({ type: 'crash', node }, '', eventIndex);
  play(5);
  expect([sentence(), isResting()]).toEqual([
    expect.stringMatching(startsWith(says.noMajority())),
    true,
  ]);
});

test('random clicks never harm or stall it, and its history stays bounded', {
  tags: ['slow'],
}, () => {
  const { run, state, answered, play } = start();
  let restarts = 0;
  run.session.onReplace(() => restarts++);
  for (let i = 0; i < 1000; i++) {
    play(2);
    const random = keyedHash(7, i) >>> 0;
    const { wires } = state().snapshot.world;
    if (random % 11 === 0) run.toggleServer(1 + ((random >>> 8) % 3));
    else if (random % 5 === 0 && wires.length > 0)
      run.perform({ type: 'drop', wire: wires[0].id }, '');
    expect(state().snapshot.violations).toEqual([]);
    expect(state().length).toBeLessThan(MAX_LIVE_EVENTS + 2);
  }
  expect(restarts).toBeGreaterThan(0);
  for (const { address, status } of state().snapshot.world.nodes)
    if (status === 'crashed') run.toggleServer(address);
  const before = answered();
  play(120);
  expect(answered()).not.toBe(before);
});
