import { describe, expect, test } from 'vitest';
import { createBranch } from '#engine/history/branch';
import { PUZZLES } from '#engine/scenario/course/puzzles';
import { createRun } from '#engine/scenario/run';
import { replayRunPath, runGeneratorToEnd } from '#engine/scenario/sharing/replay';
import { getSlotFacts } from '#protocols/api/historyVariables';
import { compareBallots } from '#protocols/shared/ballot';
import { renderPhrase } from '#protocols/shared/phrase';
import { loadBundled } from '#testing/engine/scenario/catalogue.testkit';
import { searchPuzzle } from '#testing/engine/scenario/puzzleSearch.testkit';
import { createTestSession } from '#testing/engine/session/session.testkit';
import { sampleCases, scaleMinimum, TEST_SCALE } from '#testing/lib/scale.testkit';
import { layOutSandboxTimeline } from '#testing/web/diagrams/sandboxPicture.testkit';
import { DEFAULT_LAYOUT } from '../layout';
import { describeEnding, SEARCH } from './describeEnding';
import { getOpenPuzzle } from './openPuzzle';

const LAST = PUZZLES.at(-1);
/** Beside the sidebar of a window of 1280×650. */
const LOW_PICTURE = { width: 1012, height: 330, em: 14 };

describe.each(PUZZLES.slice(0, -1))('$id', ({ id }) => {
  test('has no solution under par, and the page accepts those at par and draws their drops', async () => {
    const scenario = loadBundled(id);
    const { par } = scenario.challenge;
    const solutions = [...searchPuzzle(scenario, par)].filter(({ isSolved }) => isSolved);
    expect(new Set(solutions.map(({ path }) => path.deviations.length))).toEqual(new Set([par]));

    const { session } = createTestSession(scenario);
    for (const { path } of sampleCases(solutions)) {
      await session.openRunPath(scenario, id, path, path.length, null);
      session.puzzlePlayer.showResult();
      const puzzle = getOpenPuzzle(session, { ...DEFAULT_LAYOUT, view: 'sandbox' });
      expect(puzzle).toMatchObject({ isSolved: true, faultCount: par });
      const drawn = layOutSandboxTimeline(session, LOW_PICTURE).arrows.map(({ arrow }) => arrow.id);
      const dropped = path.deviations.flatMap(({ happening }) => happening.wire ?? []);
      expect(drawn).toEqual(expect.arrayContaining(dropped));
    }
  });
});

test(`no run of the last puzzle with up to ${SEARCH.maxDrops} drops solves it, and each gets a true ending`, () => {
  const scenario = loadBundled(LAST.id);
  const runs = [...searchPuzzle(scenario, SEARCH.maxDrops)];
  expect(runs.length).toBe(SEARCH.runCount);
  // Every run was followed until nothing was left to happen.
  expect(runs.filter(({ isSolved, isIdle }) => isSolved || !isIdle)).toEqual([]);

  const kinds = sampleCases(runs).map(({ path }) => checkEnding(playOut(scenario, path)));
  expect(kinds.filter((kind) => kind === 'overlap').length).toBeGreaterThan(scaleMinimum(500));
  if (TEST_SCALE === 1) expect(new Set(kinds).size).toBe(4);
}, 120_000);

function playOut(scenario, path) {
  const branch = createBranch(createRun(scenario, { lenient: true }));
  const apply = (_, event) => {
    branch.apply(event);
    return branch.snapshot;
  };
  runGeneratorToEnd(replayRunPath(branch.run, path, apply));
  while (branch.forward());
  return branch;
}

const OWN_VALUES = { 1: 'apple', 3: 'pear' };
const listServers = (text) => text.match(/\d/g).map(Number);

/** Checks each claim of the ending against the history variables, event by event. Returns its kind. */
function checkEnding(branch) {
  const { text: phrase, sharedServer } = describeEnding(branch);
  const text = renderPhrase(phrase, 'papers');
  const { chosen, asked, ballots, learned } = getSlotFacts(branch.snapshot.facts, 0);
  const [, voters, value, reason] = /^(S\d and S\d) accepted (\w+), so it was chosen\. (.*)$/.exec(
    text,
  );
  const [choice] = chosen;
  expect(value).toBe(choice.value);
  expect(listServers(voters)).toEqual(choice.acceptors.toSorted());

  const loser = value === 'apple' ? 3 : 1;
  const own = OWN_VALUES[loser];
  const findEvent = (holds) =>
    [...branch.stepsAfter(0)].find(({ after }) => holds(getSlotFacts(after.facts, 0))).eventIndex;
  const chosenAt = findEvent((facts) => facts.chosen.length > 0);
  const askedAt = (vote) => findEvent((facts) => facts.asked.length > asked.indexOf(vote));
  const ownBallots = asked.filter(({ ballot }) => ballot.server === loser);
  const lateAdoption = ownBallots.find(
    (vote) =>
      vote.value === value &&
      compareBallots(vote.ballot, choice.ballot) > 0 &&
      askedAt(vote) > chosenAt,
  );
  expect(sharedServer !== null, text).toBe(lateAdoption !== undefined);

  if (lateAdoption) {
    const [, promisers] = /promises from (S\d and S\d)\./.exec(reason);
    expect(reason).toBe(
      `S${loser} then got promises from ${promisers}. Two majorities always overlap: **S${sharedServer} is in both**, and its vote made S${loser} adopt ${value}.`,
    );
    expect(listServers(voters)).toContain(sharedServer);
    expect(listServers(promisers)).toContain(sharedServer);
    const before = getSlotFacts(branch.snapshotAt(askedAt(lateAdoption)).facts, 0);
    const findPromise = (server) =>
      before.promises.find(
        ({ ballot, acceptor }) =>
          acceptor === server && compareBallots(ballot, lateAdoption.ballot) === 0,
      );
    expect(listServers(promisers).map(findPromise), text).not.toContain(undefined);
    expect(findPromise(sharedServer).vote.value).toBe(value);
    return 'overlap';
  }
  if (ownBallots.some((vote) => vote.value === own)) {
    expect(reason).toBe(`S${loser} asked for votes for ${own}, but never got a majority.`);
    expect(ballots.filter((one) => one.value === own && one.acceptors.length > 1)).toEqual([]);
    return 'no majority';
  }
  if (ownBallots.length > 0) {
    expect(reason).toBe(`S${loser} had heard of a vote for ${value}, and so gave up ${own}.`);
    return 'early adoption';
  }
  expect(reason).toBe(`S${loser} learned that before it could ask for votes for ${own}.`);
  expect(learned).toContainEqual({ server: loser, value });
  return 'learned';
}
