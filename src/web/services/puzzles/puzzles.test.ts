import { expect, test } from 'vitest';
import { isOwnRun } from '#engine/history/slides';
import { COURSE_LESSONS } from '#engine/scenario/course/course';
import { PUZZLES } from '#engine/scenario/course/puzzles';
import { isPuzzle } from '#engine/scenario/exercise/isPuzzle';
import { getCaption } from '#engine/session/views/caption';
import { formatAddress } from '#simulator/address';
import { getBundledScenarios } from '#testing/engine/scenario/bundledScenarios.testkit';
import { loadBundled } from '#testing/engine/scenario/catalogue.testkit';
import { createTestSession } from '#testing/engine/session/session.testkit';
import { getPuzzleClicks, listTakeBacks } from '../clicks/puzzleClicks';
import { createLayoutStore } from '../layout';
import { getOpenPuzzle, withPuzzleRules } from './openPuzzle';

function openPuzzle(name) {
  const id = `puzzles/${name}`;
  const scenario = loadBundled(id);
  const { session: plain, state } = createTestSession(scenario);
  const layout = createLayoutStore({ view: 'sandbox' });
  const session = { ...plain, actions: withPuzzleRules(plain, layout) };
  session.open(scenario, id);
  const clicks = getPuzzleClicks(scenario.challenge);
  const find = ({ kind, from, to }, isLatest) =>
    state().trace.messages[isLatest ? 'findLast' : 'find'](
      (one) =>
        one.message.kind === kind &&
        formatAddress(one.from) === from &&
        formatAddress(one.to) === to,
    );

  /** Clicks an arrow, or a lane just after an arrow's tip. */
  function click(fault) {
    const message = find(fault.drop ?? fault.crashAfter, fault.isLatest);
    const action = fault.drop
      ? clicks.atPastMessage(session.record, message)
      : clicks.atMoment(session.record, message.to, message.endEventIndex);
    action.perform(session);
  }

  const puzzle = () => getOpenPuzzle(session, layout.getState());
  return { session, state, layout, clicks, click, puzzle };
}

const drop = (kind, from, to) => ({ drop: { kind, from, to } });
const crashAfter = (kind, from, to) => ({ crashAfter: { kind, from, to } });
const getFaults = (name) => PUZZLES.find(({ id }) => id === `puzzles/${name}`).faults;

/** What a newcomer might try, and how the caption says that Paxos coped. */
const MISSES = {
  'ask-twice': [[drop('prepare', 'S1', 'S2')], /S1 and S3 were still a majority/],
  'second-ballot': [[drop('accept', 'S1', 'S2')], /S1 and S3 were still a majority/],
  'chosen-unknown': [[drop('accept', 'S1', 'S2'), drop('accept', 'S1', 'S3')], /tried again/],
  'no-op': [[crashAfter('promise', 'S3', 'S1')], /wanted a no-op, but had to adopt/],
  'logged-twice': [[crashAfter('request', 'C1', 'S1')], /no-op filled the hole/],
  min: [[{ ...drop('promise', 'S3', 'S1'), isLatest: true }], /still a majority/],
  adopt: [[drop('decided', 'S1', 'S3')], /had to adopt apple.*both ballots/],
  pear: [[drop('accept', 'S1', 'S2'), drop('accept', 'S1', 'S3')], /had to adopt apple/],
  'append-thrice': [[drop('reply', 'S1', 'C1')], /applied a\+=x twice/],
  'two-values': [[drop('accept', 'S1', 'S3')], /learned from S1 that apple/],
  'break-paxos': [[drop('decided', 'S1', 'S3')], /had to adopt apple/],
};

test.each(Object.entries(MISSES))(
  '%s: clicks miss, and then solve it at par',
  (name, [miss, caption]) => {
    const { session, state, click, puzzle } = openPuzzle(name);
    expect(puzzle()).toMatchObject({ faultCount: 0, isSolved: false });
    miss.forEach(click);
    expect(puzzle()).toMatchObject({ faultCount: miss.length, isSolved: false });
    expect(getCaption(state(), session.record)).toMatch(caption);

    session.puzzlePlayer.setFaults([], '');
    expect(puzzle().faultCount).toBe(0);
    const { faults, challenge } = puzzle();
    faults.forEach(click);
    const hasSolution = challenge.par !== undefined;
    expect(puzzle()).toMatchObject({
      faultCount: challenge.par ?? faults.length,
      isSolved: hasSolution,
    });
    expect(state()).toMatchObject({ playing: false, problem: null, eventIndex: state().length });

    // The last hint shows the very run that these clicks make.
    const clicked = session.record.getCurrentRun().path;
    session.puzzlePlayer.setFaults(faults, '');
    expect(session.record.getCurrentRun().path).toEqual(clicked);
  },
);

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
