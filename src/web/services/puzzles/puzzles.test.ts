import { expect, test } from 'vitest';
import { COURSE_LESSONS } from '#engine/scenario/course/course';
import { PUZZLES } from '#engine/scenario/course/puzzles';
import { describeFinding } from '#engine/scenario/puzzle/describeFinding';
import { isOwnRun, isPuzzle } from '#engine/scenario/runKinds';
import { getCaption } from '#engine/session/views/caption';
import { renderPhrase } from '#protocols/shared/phrase';
import { inOrder, says } from '#testing/captions.testkit';
import { getBundledScenarios } from '#testing/engine/scenario/bundledScenarios.testkit';
import { loadBundled } from '#testing/engine/scenario/catalogue.testkit';
import { buildSandboxTimeline } from '#testing/web/diagrams/sandboxPicture.testkit';
import { listTakeBacks } from '../clicks/puzzleClicks.ts';
import { crashAfter, drop, openPuzzle } from './puzzles.testkit.ts';

const getFaults = (name) => PUZZLES.find(({ id }) => id === `puzzles/${name}`).faults;

/** What a newcomer might try, how the caption says that Paxos coped, and what the checklist finds. */
const MISSES = {
  'ask-twice': [
    [drop('prepare', 'S1', 'S2')],
    says.stillMajority({ servers: 'S1 and S3' }),
    ['1 request message was sent'],
  ],
  'second-ballot': [
    [drop('accept', 'S1', 'S2')],
    says.stillMajority({ servers: 'S1 and S3' }),
    ['S1’s last ballot is 1.S1'],
  ],
  'chosen-unknown': [
    [drop('accept', 'S1', 'S2'), drop('accept', 'S1', 'S3')],
    /tried again/,
    ['only S1 accepted it in 1.S1'],
  ],
  adopt: [
    [drop('decided', 'S1', 'S3')],
    inOrder(says.hadToAdopt({ value: 'apple' }), 'both ballots'),
    ['S1, S2 and S3 accepted it in 1.S1'],
  ],
  pear: [
    [drop('accept', 'S1', 'S2'), drop('accept', 'S1', 'S3')],
    says.hadToAdopt({ value: 'apple' }),
    ['S1, S2 and S3 accepted it in 1.S3', 'S3 proposed apple'],
  ],
  'two-values': [
    [drop('accept', 'S1', 'S3')],
    /learned from S1 that apple/,
    ['only apple is chosen'],
  ],
  'break-paxos': [
    [drop('decided', 'S1', 'S3')],
    says.hadToAdopt({ value: 'apple' }),
    ['only apple is chosen'],
  ],
  'no-op': [
    [crashAfter('promise', 'S3', 'S1')],
    says.hadToAdopt({ server: /S\d/, wanted: 'a no-op' }),
    ['only a=x is chosen'],
  ],
  'logged-twice': [
    [crashAfter('request', 'C1', 'S1')],
    says.noOpFilledHole(),
    ['it is chosen in 1 instance'],
  ],
  'append-thrice': [[drop('reply', 'S1', 'C1')], /applied a\+=x twice/, ['S3’s store reads xx']],
  'stale-read': [[drop('decided', 'S1', 'S2')], /S1|S2/, ['S1 answered x']],
  min: [
    [{ ...drop('promise', 'S3', 'S1'), isLatest: true }],
    /^S3’s .* so S1’s Min moved to 1/,
    ['S1’s Min is 1'],
  ],
  'two-leaders': [[drop('p1a', 'S2', 'S1')], /pear/, ['S1 only learned pear']],
  'finish-slot': [[drop('heartbeat', 'S1', 'S3')], /S3/, ['S3 only learned apple']],
  'leader-no-op': [
    [drop('p2a', 'S1', 'S2'), drop('p2a', 'S1', 'S3')],
    says.caughtUp(),
    ['only apple is chosen'],
  ],
  'lost-vote': [
    [drop('accept', 'S1', 'S3'), drop('accepted', 'S2', 'S1')],
    /apple/,
    ['only apple is chosen'],
  ],
};

test.each(Object.entries(MISSES))(
  '%s: clicks miss, and then solve it at par',
  (name, [miss, caption, findings]) => {
    const { session, game, state, clickInOrder, puzzle } = openPuzzle(name);
    expect(puzzle()).toMatchObject({ faultCount: 0, isSolved: false });
    clickInOrder(miss);
    expect(puzzle()).toMatchObject({ faultCount: miss.length, isSolved: false });
    expect(getCaption(state())).toMatch(caption);
    const found = puzzle()
      .items.map(describeFinding)
      .flatMap((finding) => (finding ? renderPhrase(finding) : []));
    expect(found).toEqual(findings);

    game.tryAgain();
    expect(puzzle().faultCount).toBe(0);
    const { faults, challenge } = puzzle();
    clickInOrder(faults);
    const hasSolution = challenge.par !== undefined;
    expect(puzzle()).toMatchObject({
      faultCount: challenge.par ?? faults.length,
      isSolved: hasSolution,
    });
    expect(state()).toMatchObject({ playing: false, problem: null, eventIndex: state().length });

    // The last hint shows the very run that these clicks make.
    const clicked = session.record.getCurrentRun().path;
    game.showPreparedRun();
    expect(session.record.getCurrentRun().path).toEqual(clicked);
  },
);

test('the puzzle on Min draws each reply that carries Done, and its caption names the one that moved Min', () => {
  const { session, state, click, puzzle } = openPuzzle('min');
  const replies = buildSandboxTimeline(session).arrows.filter(({ from }) => from === 3);
  expect(replies.map(({ category }) => category)).toEqual(['promise', 'accepted', 'ack']);
  const captions = replies.map(({ category }) => {
    const caption = getCaption(state());
    click({ ...drop(category, 'S3', 'S1'), isLatest: true });
    return caption;
  });
  expect(captions).toEqual(
    ['promise', '“accepted” message', 'ack'].map(
      (noun) => `S3’s ${noun} brought the last Done that S1 lacked, so S1’s Min moved to 1.`,
    ),
  );
  expect(puzzle().faultCount).toBe(3);
  expect(getCaption(state())).toContain('S1’s Min');
});

test('the series has every bundled puzzle, and each links to the start of a section', () => {
  const files = PUZZLES.map(({ id }) => `${id.replace('puzzles/', '')}.json`);
  expect(files.toSorted()).toEqual(getBundledScenarios('puzzles').files);
  expect(Object.keys(MISSES).map((name) => `${name}.json`)).toEqual(files);
  for (const { id, lesson } of PUZZLES) {
    const slides = COURSE_LESSONS[lesson.number - 1].sections.map(({ slide }) => slide);
    expect(slides, id).toContain(lesson.slide);
  }
});

test('a puzzle is presented like a run of one’s own, and never as an exercise', () => {
  const { session, state } = openPuzzle('ask-twice');
  expect(isOwnRun(state().scenario)).toBe(true);
  expect(session.exercise.getAttempt()).toBeNull();
  expect(isPuzzle(loadBundled('course/06-holes-exercise'))).toBe(false);
});

test('a second click takes a drop or a crash back, and keeps the other faults', () => {
  const { session, state, clicks, click, puzzle } = openPuzzle('no-op');
  click(drop('prepare', 'S1', 'S2'));
  click(crashAfter('accept', 'S1', 'S2'));
  click(drop('prepare', 'S1', 'S2'));
  expect(listTakeBacks(session.record, 'papers').map(({ label }) => label)).toEqual([
    'Crash of S2',
  ]);
  const onDottedLane = clicks.atMoment(session.record, 2, state().length);
  expect(onDottedLane.label).toBe('keep S2 running');
  onDottedLane.perform(session);
  expect(puzzle().faultCount).toBe(0);
});

test('a click while the run is watched from the start keeps the later faults, and the verdict holds there', () => {
  const { session, click, puzzle } = openPuzzle('second-ballot');
  const [first, second] = getFaults('second-ballot');
  click(second);
  session.playback.goToStart();
  click(first);
  session.playback.goToStart();
  expect(puzzle()).toMatchObject({ faultCount: 2, isSolved: true });
  session.actions.undo();
  expect(puzzle()).toMatchObject({ faultCount: 1, isSolved: false });
});

test('Details, or an action that the puzzle does not allow, makes it an ordinary run', () => {
  const { session, state, layout, clicks, puzzle } = openPuzzle('ask-twice');
  expect(clicks.atServer(state().snapshot, 1)).toBeNull();
  expect(clicks.atMoment).toBeUndefined();
  session.actions.perform({ type: 'crash', node: 1 }, '', 2);
  expect(puzzle()).toBeNull();
  expect(state().toast.text).toMatch(/ordinary run/);
  session.actions.undo();
  expect(puzzle().faultCount).toBe(0);
  layout.setState({ view: 'bench' });
  expect(puzzle()).toBeNull();
});

test.each(['no-op', 'leader-no-op'])(
  'Try again in %s takes back a crash after the last event',
  (name) => {
    const { session, game, state, clicks, puzzle } = openPuzzle(name);
    const { length } = state();
    for (const server of [1, 2, 1]) {
      clicks.atServer(state().snapshot, server).perform(session);
      expect(puzzle().faultCount).toBe(1);
      game.tryAgain();
      expect([puzzle().faultCount, state().length]).toEqual([0, length]);
    }
  },
);

test('a crash that comes too late to matter says so', () => {
  const { session, state, clicks } = openPuzzle('no-op');
  clicks.atServer(state().snapshot, 1).perform(session);
  expect(renderPhrase(state().toast.text)).toMatch(/Click its line to crash it earlier/);
});

test.each([
  [
    'logged-twice',
    [crashAfter('request', 'C1', 'S1'), { ...drop('prepare', 'S2', 'S3'), isLatest: true }],
    true,
  ],
  // S1's Min stays at 0 for a while, and moves before the run rests.
  [
    'min',
    ['promise', 'accepted', 'ack'].map((kind) => ({ ...drop(kind, 'S3', 'S1'), isLatest: true })),
    false,
  ],
])('%s is judged as its words and its picture say', (name, faults, isSolved) => {
  const { clickInOrder, puzzle } = openPuzzle(name);
  clickInOrder(faults);
  expect(puzzle()).toMatchObject({ faultCount: faults.length, isSolved });
});

test('a fault that was made with Details open is judged where its run will rest', () => {
  const { session, state, layout, puzzle } = openPuzzle('ask-twice');
  const reply = state().trace.messages.find(({ message }) => message.kind === 'reply');
  layout.setState({ view: 'bench' });
  session.actions.perform({ type: 'drop', wire: reply.id }, '', reply.endEventIndex - 1);
  layout.setState({ view: 'sandbox' });
  expect(puzzle().isSolved).toBe(true);
});
