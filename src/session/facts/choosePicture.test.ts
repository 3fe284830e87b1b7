import { range } from 'd3-array';
import { describe, expect, test } from 'vitest';
import { keyedHash, randomIntBetween } from '../../lib/random';
import { startWorkload } from '../../panels/key-value/workload';
import { PROTOCOL_NAMES } from '../../protocols/registry';
import { testSeeds } from '../../scenario/seeds.testkit';
import { getShownPicture } from '../state/lookBack';
import { openRun } from './clicks.testkit';

/** The picture before the action, and each one that replaces it within so many stops. */
function listPictures(run, act: () => void, stops: number): string[] {
  const pictures = [getShownPicture(run.state(), false)];
  act();
  do pictures.push(getShownPicture(run.state(), false));
  while (pictures.length <= stops + 1 && run.goByPhase(1).length > 0);
  return pictures.filter((picture, i) => picture !== pictures[i - 1]);
}

describe.each(PROTOCOL_NAMES)('in %s, the picture changes at most once', (protocol) => {
  testSeeds('for each request, crash and restart', 20, (seed) => {
    let draws = 0;
    const draw = (max: number): number => randomIntBetween(keyedHash(seed, draws++), 1, max);
    const run = openRun({ protocol, clerks: 2 });
    function act(): void {
      const { nodes, clerks } = run.state().snapshot.world;
      const down = nodes.find(({ status }) => status !== 'up');
      const client = draw(2) - 1;
      if (draw(4) > 1 && clerks[client].state.value === 'idle') run.call(client, 'put', `${draws}`);
      else if (down) run.act({ type: 'restart', node: down.address });
      else run.act({ type: 'crash', node: draw(3) });
    }
    for (const action of range(14)) {
      const stops = draw(3) === 1 ? draw(3) : 40;
      expect(listPictures(run, act, stops).slice(2), `action ${action}`).toEqual([]);
    }
  });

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
