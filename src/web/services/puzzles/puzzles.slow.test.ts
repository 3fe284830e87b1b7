import { describe, expect, test } from 'vitest';
import { createBranch } from '#engine/history/branch';
import { PUZZLES } from '#engine/scenario/course/puzzles';
import { checkItems } from '#engine/scenario/puzzle/checklist';
import { describeFaults } from '#engine/scenario/puzzle/describeFaults';
import { getTimeBounds, searchPuzzle } from '#engine/scenario/puzzle/searchPuzzle';
import { createRun } from '#engine/scenario/run';
import { replayRunPath, runGeneratorToEnd } from '#engine/scenario/sharing/replay';
import { getSlotFacts } from '#protocols/api/historyVariables';
import { compareBallots } from '#protocols/shared/ballot';
import { renderPhrase } from '#protocols/shared/phrase';
import { msToMicros } from '#simulator/time';
import { loadBundled } from '#testing/engine/scenario/catalogue.testkit';
import { createTestSession } from '#testing/engine/session/session.testkit';
import { IS_FULL_DEPTH, sampleCases, spreadCases } from '#testing/lib/scale.testkit';
import { layOutSandboxTimeline } from '#testing/web/diagrams/sandboxPicture.testkit';
import { DEFAULT_LAYOUT } from '../layout.ts';
import { describeEnding, SEARCH } from './describeEnding.ts';
import { judgeWords } from './itemWords.testkit.ts';
import { getOpenPuzzle } from './openPuzzle.ts';

/** Beside the sidebar of a window of 1280×650. */
const LOW_PICTURE = { width: 1012, height: 305, em: 14 };
const SOLVABLE = PUZZLES.filter(({ id }) => id !== 'puzzles/break-paxos');

/*
 * The bounds are those of `paxoscope puzzle`: faults until 1000 ms after the script, or 100 ms with a
 * leader, and a horizon 2000 ms later. No run under par may be a solution, at any scale.
 */
/** The most runs with par faults, and with one more, whose words and verdict are compared at the horizon. */
const JUDGED_RUNS = 800;
/** Of those, the page plays the solutions at par, this many longer ones and as many misses. */
const PLAYED_RUNS = 30;

/** An evenly spread share of the items, at most `count` of them at full depth. */
const sample = (items, count) => sampleCases(spreadCases(items, count));

function search(scenario, maxFaults) {
  const run = createRun(scenario, { lenient: true });
  const bounds = getTimeBounds(run);
  return { run, bounds, runs: [...searchPuzzle(run, maxFaults, bounds)] };
}

const toPath = (faults) => ({ deviations: faults, length: (faults.at(-1)?.eventIndex ?? -1) + 1 });

describe.each(SOLVABLE)('$id', ({ id }) => {
  test('has no solution under par, and up to one fault over par its words, the page and the search agree', async () => {
    const scenario = loadBundled(id);
    const { par } = scenario.challenge;
    // A sample goes over par in fewer puzzles, since even listing those runs takes seconds.
    const goesOverPar = sampleCases(SOLVABLE).some((one) => one.id === id);
    const { run, bounds, runs } = search(scenario, goesOverPar ? par + 1 : par);
    const withFaults = (count) => runs.filter(({ faults }) => faults.length === count);
    const underPar = runs.filter(({ faults }) => faults.length < par);
    const isSolution = ({ playToHorizon }) => run.isGoalReached(playToHorizon());
    expect(underPar.filter(isSolution)).toEqual([]);

    const judged = [
      ...sampleCases(underPar),
      ...sample(withFaults(par), JUDGED_RUNS),
      ...sample(withFaults(par + 1), JUDGED_RUNS),
    ].map(({ faults }) => {
      const branch = playOut(scenario, toPath(faults), bounds);
      const met = checkItems(run, branch.snapshot).map(({ isMet }) => isMet);
      expect(judgeWords(branch), JSON.stringify(faults)).toEqual(met);
      return { faults, met, isSolved: met.every(Boolean) };
    });
    const solved = judged.filter(({ isSolved }) => isSolved);
    const unsolved = judged.filter(({ isSolved }) => !isSolved);

    const { session } = createTestSession(scenario);
    for (const { faults, met, isSolved } of [
      ...solved.filter(({ faults }) => faults.length === par),
      ...sample(
        solved.filter(({ faults }) => faults.length > par),
        PLAYED_RUNS,
      ),
      ...sample(unsolved, PLAYED_RUNS),
    ]) {
      const name = describeFaults(run, faults).join('; ');
      const path = toPath(faults);
      await session.openRunPath(scenario, id, path, path.length, null);
      session.puzzlePlayer.showResult();
      const { items, faultCount } = getOpenPuzzle(session, { ...DEFAULT_LAYOUT, view: 'sandbox' });
      expect([faultCount, items.map(({ isMet }) => isMet)], name).toEqual([faults.length, met]);
      if (!isSolved || faults.length > par) continue;
      const drawn = layOutSandboxTimeline(session, LOW_PICTURE).arrows.map(({ arrow }) => arrow.id);
      const dropped = faults.flatMap(({ happening }) => happening.wire ?? []);
      expect(drawn, name).toEqual(expect.arrayContaining(dropped));
    }
  });
});

test(`no run of Break Paxos with up to ${SEARCH.maxDrops} drops solves it, and each gets a true ending`, () => {
  const scenario = loadBundled('puzzles/break-paxos');
  const { run, bounds, runs } = search(scenario, SEARCH.maxDrops);
  expect(runs.length).toBe(SEARCH.runCount);
  const ends = runs.map(({ playToHorizon }) => playToHorizon());
  // Every run was followed until nothing was left to happen.
  expect(ends.filter((end) => run.isGoalReached(end) || run.next(end) !== null)).toEqual([]);

  const kinds = sampleCases(runs).map(({ faults }) => {
    const branch = playOut(scenario, toPath(faults), bounds);
    const met = checkItems(run, branch.snapshot).map(({ isMet }) => isMet);
    expect(judgeWords(branch)).toEqual(met);
    return checkEnding(branch);
  });
  if (!IS_FULL_DEPTH) return;
  expect(kinds.filter((kind) => kind === 'overlap').length).toBeGreaterThan(500);
  expect(new Set(kinds).size).toBe(4);
});

function playOut(scenario, path, { horizonMs }) {
  const branch = createBranch(createRun(scenario, { lenient: true }));
  const apply = (_, event) => {
    branch.apply(event);
    return branch.snapshot;
  };
  runGeneratorToEnd(replayRunPath(branch.run, path, apply));
  while ((branch.upcoming()?.at ?? Infinity) <= msToMicros(horizonMs)) branch.forward();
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
