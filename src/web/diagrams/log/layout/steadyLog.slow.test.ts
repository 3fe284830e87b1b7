import { cross, pairs, rollup } from 'd3-array';
import { expect, test } from 'vitest';
import { openBusySandbox } from '#testing/engine/session/busySandbox.testkit';
import { sampleCases } from '#testing/lib/scale.testkit';
import { layOutSandboxLog, PICTURE_BOXES } from '#testing/web/diagrams/sandboxPicture.testkit';

/** The log after each event that is shown, from the fourth request until the slots have two digits. */
function filmLog(options, box) {
  const { session, state, playRequests } = openBusySandbox(options);
  const frames = new Map();
  playRequests(4);
  playRequests(10, () => {
    const { eventIndex } = state();
    if (!frames.has(eventIndex)) frames.set(eventIndex, layOutSandboxLog(session, box));
  });
  return [...frames.values()];
}

/** Whether a cell that both pictures show has changed its place. */
const hasMoved = ([before, after]) =>
  after.tracks.some(
    ({ first }) =>
      first < before.model.columnCount &&
      Math.abs(before.scale.getEdge(first) - after.scale.getEdge(first)) > 0.5,
  );

const CASES = cross(['basic', 'multi'], [3, 5], Object.keys(PICTURE_BOXES), (...all) => all);

test.each(sampleCases(CASES))(
  'under Keep sending in %s with %i servers at %s, the log has only cells, which move once a round',
  (protocol, peers, size) => {
    const frames = filmLog({ protocol, peers }, PICTURE_BOXES[size]);
    expect(frames.some(({ tracks }) => tracks.some(({ isStrip }) => isStrip))).toBe(false);

    const moves = pairs(frames).filter(([before, after]) => {
      // A longer value widens the store, which may cost the log a column at any moment.
      const hasStoreGrown = after.layout.slotsWidth < before.layout.slotsWidth;
      return hasMoved([before, after]) && !hasStoreGrown;
    });
    const movesByRound = rollup(
      moves,
      ({ length }) => length,
      ([, after]) => after.model.columnCount,
    );
    expect(moves.length).toBeGreaterThan(4);
    expect(new Set(movesByRound.values())).toEqual(new Set([1]));
  },
);
