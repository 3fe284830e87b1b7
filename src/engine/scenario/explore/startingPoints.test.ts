import { describe, expect, test } from 'vitest';
import type { ClusterEvent } from '#protocols/api/world';
import {
  createExploreRequest,
  runExploration,
  START_SCRIPTS,
} from '#testing/engine/scenario/requests.testkit';
import { findOtherStartingPoints, isInformativeResult } from './startingPoints.ts';

const call: ClusterEvent = { type: 'heal', at: 0 };
const fall: ClusterEvent = { type: 'drop', wire: 1, at: 0 };

describe('alternative starting points', () => {
  test('follow a series of events that no search performs: the next first, then the latest earlier one', () => {
    const events = [call, call, fall, call, fall, fall, call, fall, call];
    expect(findOtherStartingPoints(events, 0)).toEqual([2, 4, 7, 9]);
    expect(findOtherStartingPoints(events, 5)).toEqual([7, 9, 4, 2]);
    expect(findOtherStartingPoints(events, 9)).toEqual([7, 4, 2]);
    expect(findOtherStartingPoints([fall], 0)).toEqual([]);
  });
});

describe('a search is informative', () => {
  const wrong = { broken: ['keep-own-value'] };

  test('when the search takes steps and the bug has an effect', { tags: ['slow'] }, () => {
    expect(isInformativeResult(runExploration(createExploreRequest(START_SCRIPTS.basic)))).toBe(
      true,
    );
    expect(
      isInformativeResult(runExploration(createExploreRequest(START_SCRIPTS.basic, wrong))),
    ).toBe(true);
  });

  test('not where nothing was sent yet', () => {
    const finding = runExploration(createExploreRequest([], wrong, { bounds: { timeouts: 2 } }));
    expect(finding).toMatchObject({ verdict: 'exhausted', states: 1, transitions: 0 });
    expect(isInformativeResult(finding)).toBe(false);
  });

  test('not where a bug cannot matter yet: a lone proposer has no value to adopt', {
    tags: ['slow'],
  }, () => {
    const alone = runExploration(createExploreRequest(START_SCRIPTS.basic.slice(0, 1), wrong));
    expect(alone).toMatchObject({ verdict: 'exhausted', asIfRight: true });
    expect(alone.states).toBeGreaterThan(10);
    expect(isInformativeResult(alone)).toBe(false);
    expect(
      isInformativeResult(runExploration(createExploreRequest(START_SCRIPTS.basic.slice(0, 1)))),
    ).toBe(true);
  });

  test('not where a bug can no longer matter: every server knows the decision', () => {
    const auto = { ...wrong, delivery: 'auto' };
    const finding = runExploration(
      createExploreRequest([START_SCRIPTS.basic[0], { run: 500 }], auto),
    );
    expect(isInformativeResult(finding)).toBe(false);
  });
});
