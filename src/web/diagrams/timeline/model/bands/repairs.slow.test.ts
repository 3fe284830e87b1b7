import { cross, range } from 'd3-array';
import { expect, test } from 'vitest';
import { getLeaders } from '#engine/snapshot/requestOutlook';
import { openRun, visitStops } from '#testing/engine/narration/clicks.testkit';
import { getBandName } from '../../types/bands.ts';
import { getText } from '../../types/marks.ts';

function put(run, count) {
  for (const value of range(count)) {
    run.call(0, 'put', String(value));
    run.goByPhase();
  }
}

test.each(cross([3, 5], [2, 3]))(
  'of %i servers, one that was cut off for %i Puts returns in bands of its own, and is told decisions',
  (peers, missed) => {
    const run = openRun({ protocol: 'multi', peers });
    const leaders = getLeaders(run.state().snapshot.world);
    const servers = range(1, peers + 1);
    const follower = servers.findLast((one) => !leaders.includes(one));
    run.act({ type: 'partition', groups: [[follower], servers.filter((one) => one !== follower)] });
    run.goByPhase();
    put(run, missed);
    run.act({ type: 'heal' });

    const names = [];
    const labels = [];
    visitStops(run, () => {
      const { story, arrows } = run.model('messages');
      names.push(...story.closed.map(getBandName));
      labels.push(...arrows.map(({ lines }) => getText(lines)));
    });
    expect(names.filter((name) => /^election.*★|while slots? .* chosen/.test(name))).toEqual([]);
    expect(names.join('\n')).toMatch(/^slots? 1\b/m);
    expect(labels).toContain(`promise decided slots 1–${missed}`);
    expect(labels.join('\n')).not.toMatch(/^promise.*votes/m);
  },
);

test.each([2, 3])(
  'a server that loses its disk after %i Puts is not said to lack replies',
  (count) => {
    const run = openRun({});
    put(run, count);
    run.act({ type: 'crash', node: 3, storage: 'lost' });
    run.act({ type: 'restart', node: 3 });
    put(run, 1);
    expect(run.caption()).toMatch(/^S3 cannot catch up: the others have (forgotten|cleared)/);
  },
);

test.each(cross(['basic', 'multi', 'pmmc'], [1, 4]))(
  'in %s, the round that a restored majority finishes is its band’s subject, with %i slots to catch up on',
  (protocol, missed) => {
    const run = openRun({ protocol });
    const [proposer = 1] = getLeaders(run.state().snapshot.world);
    const [first, second] = [1, 2, 3].filter((server) => server !== proposer);
    run.act({ type: 'crash', node: first });
    put(run, missed);
    run.act({ type: 'crash', node: second });
    run.call();
    run.goByPhase(8);
    run.act({ type: 'restart', node: first });
    const openBands = [];
    visitStops(run, () => openBands.push(getBandName(run.model('messages').story.open)));
    // A catch-up that follows the reply has a band of its own.
    const lastRound = openBands.findLast((name) => !/^S\d catches up/.test(name));
    expect(lastRound).toMatch(/^(instance|slot) \d again a=x: ★ chosen$/);
  },
);
