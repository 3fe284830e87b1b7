import { createRun } from '#engine/scenario/run';

/** Faults later than this are not tried. Every puzzle's run has long come to rest by then. */
const HORIZON = 3_000_000;

/**
 * Every run of a puzzle with up to so many faults: any message may be dropped as it is due, drawn or
 * not, and any server crashed after any event, if the puzzle allows that.
 */
export function* searchPuzzle(scenario, maxFaults) {
  const run = createRun(scenario, { lenient: true });
  const mayCrash = scenario.challenge.allow.includes('kill');

  function listFaults({ world }, next) {
    const drops = next.type === 'deliver' ? [{ type: 'drop', wire: next.wire }] : [];
    const running = mayCrash ? world.nodes.filter(({ status }) => status === 'up') : [];
    return [...drops, ...running.map(({ address }) => ({ type: 'crash', node: address }))];
  }

  function* search(start, startIndex, deviations, wasSolved) {
    let snapshot = start;
    let eventIndex = startIndex;
    let isSolved = wasSolved || run.isGoalReached(start);
    for (let next = run.next(snapshot); next && next.at <= HORIZON; next = run.next(snapshot)) {
      for (const happening of deviations.length < maxFaults ? listFaults(snapshot, next) : []) {
        const after = run.step(snapshot, { ...happening, at: snapshot.world.now }).state;
        const deviation = { eventIndex, late: 0, happening };
        yield* search(after, eventIndex + 1, [...deviations, deviation], isSolved);
      }
      snapshot = run.step(snapshot, next).state;
      eventIndex++;
      isSolved ||= run.isGoalReached(snapshot);
    }
    const isIdle = run.next(snapshot) === null;
    yield { path: { deviations, length: startIndex }, isSolved, isIdle };
  }

  yield* search(run.initial, 0, [], false);
}
