import { range } from 'd3-array';
import { describe, expect, test } from 'vitest';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { startWorkload } from '../../../../web/panels/key-value/workload';
import { getShownPicture } from '../../../session/state/lookBack';

/** The picture before the action, and each one that replaces it within so many stops. */
function listPictures(run, act: () => void, stops: number): string[] {
  const pictures = [getShownPicture(run.state(), false)];
  act();
  do pictures.push(getShownPicture(run.state(), false));
  while (pictures.length <= stops + 1 && run.goByPhase(1).length > 0);
  return pictures.filter((picture, i) => picture !== pictures[i - 1]);
}

describe.each(PROTOCOL_NAMES)('in %s, the picture changes at most once', (protocol) => {
  test.each([
    [1, ['messages']],
    [3, ['messages', 'instances']],
  ])('for a workload of %i clients', { tags: ['slow'] }, (count, expected) => {
    const run = openRun({ protocol, clerks: count });
    const workload = { clerks: range(101, 101 + count), calls: 3, perSecond: 10, keys: 3 };
    expect(listPictures(run, () => startWorkload(run.session, workload), 500)).toEqual(expected);
    expect(run.state().snapshot.facts.calls).toHaveLength(3 * count);
    expect(listPictures(run, () => run.call(), 40).at(-1)).toBe('messages');
  });
});
