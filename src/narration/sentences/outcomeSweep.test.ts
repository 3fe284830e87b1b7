import { range } from 'd3-array';
import { describe, expect, test } from 'vitest';
import { hasBusyClient } from '../../run/history/visibleChanges';
import { listMissingSlots } from '../../run/snapshot/missingSlots';
import { findFalseSentences, observeRun } from '../../testing/claims/outcome.testkit';
import { openRun } from '../../testing/narration/clicks.testkit';
import { OUTAGES, PROTOCOLS } from '../../testing/run/faultyRuns.testkit';

/** The first of the others proposes or leads. */
const FOLLOWERS = { basic: [3, [1, 2]], multi: [3, [2, 1]], pmmc: [1, [3, 2]] };

const REPAIRABLE = {
  ...OUTAGES,
  'moved partition': (node, [first, second]) => [
    { type: 'partition', groups: [[first, second], [node]] },
    { type: 'partition', groups: [[first, node], [second]] },
  ],
};

describe.each(PROTOCOLS)('in %s', (protocol) => {
  for (const [kind, getEvents] of Object.entries(REPAIRABLE))
    for (const count of [2, 6]) {
      const tags = kind === 'crash' && count === 2 ? [] : ['slow'];
      test(`a ${kind} of ${count} requests ends on its outcome, played or by phase`, {
        tags,
      }, () => {
        const run = openRun({ protocol });
        const { playback } = run.session;
        const [server, others] = FOLLOWERS[protocol];
        const [fault, repair] = getEvents(server, others);
        run.act(fault);
        for (const index of range(count)) {
          // A deaf leader answers nobody.
          if (hasBusyClient(run.state().snapshot.world)) break;
          run.call(0, 'put', `v${index}`);
          playback.finish();
        }
        run.act(repair);
        const { snapshot, eventIndex } = run.state();
        function expectOutcome() {
          const caption = run.caption();
          expect(findFalseSentences(caption, observeRun(run)), caption).toEqual([]);
          // With a leader, a server may get around a cut link or deafness, and miss nothing.
          if (listMissingSlots(snapshot, server).length > 1)
            expect(caption).toMatch(new RegExp(`^S${server} .*caught up`));
        }
        run.rest();
        expectOutcome();
        playback.seek(eventIndex);
        expect(run.goByPhase().length).toBeLessThanOrEqual(30);
        expectOutcome();
      });
    }
});
