import { cross, pairs, rollup } from 'd3-array';
import { expect, test } from 'vitest';
import { openBusySandbox } from '#testing/engine/session/busySandbox.testkit';
import { sampleCases } from '#testing/lib/scale.testkit';
import { layOutSandboxLog, PICTURE_BOXES } from '#testing/web/diagrams/sandboxPicture.testkit';
import { getCommonShift } from './commonShift';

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

const findMinLabels = (labels) => labels.filter(({ kind }) => kind === 'boundary');

const CASES = cross(['basic', 'multi'], [3, 5], Object.keys(PICTURE_BOXES), (...all) => all);

test.each(sampleCases(CASES))(
  'under Keep sending in %s with %i servers at %s, Min’s label stays above the log, which slides once a round',
  (protocol, peers, size) => {
    const frames = filmLog({ protocol, peers }, PICTURE_BOXES[size]);
    for (const { labels, scale } of frames) {
      const [label, ...others] = findMinLabels(labels.head);
      expect([...others, ...findMinLabels(labels.rows.flat())]).toEqual([]);
      expect(label.left).toBeCloseTo(scale.getEdge(label.owner.boundary.column));
    }
    expect(frames.some(({ labels }) => labels.columnWithValueBeside !== undefined)).toBe(true);

    const slides = pairs(frames).filter(([before, after]) => {
      // A longer value widens the store, which may cost the log a column at any moment.
      const hasStoreGrown = after.layout.slotsWidth < before.layout.slotsWidth;
      return getCommonShift(before, after) > 0 && !hasStoreGrown;
    });
    const slidesByRound = rollup(
      slides,
      ({ length }) => length,
      ([, after]) => after.model.columnCount,
    );
    expect(slides.length).toBeGreaterThan(4);
    expect(new Set(slidesByRound.values())).toEqual(new Set([1]));
  },
);
