import { range } from 'd3-array';
import { describe, expect, test } from 'vitest';
import { inOrder, says, startsWith } from '#testing/captions.testkit';
import { findFalseSentences, observeRun } from '#testing/claims/outcome.testkit';
import { OUTAGES, PROTOCOLS } from '#testing/engine/faultyRuns.testkit';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { createFaults, createPicker } from '#testing/engine/randomFaults.testkit';
import { scaleCount } from '#testing/lib/scale.testkit';
import { hasBusyClient } from '../../history/visibleChanges.ts';
import { listMissingSlots } from '../../snapshot/missingSlots.ts';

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
            expect(caption).toMatch(startsWith(inOrder(`S${server} `, says.caughtUp())));
        }
        run.rest();
        expectOutcome();
        playback.seek(eventIndex);
        expect(run.goByPhase().length).toBeLessThanOrEqual(30);
        expectOutcome();
      });
    }
});

/** S1 proposes apple, S3 proposes pear before it knows the decision, and up to three messages are dropped. */
function playDuel(seed) {
  const pick = createPicker(seed);
  const run = openRun({ clerks: 0 });
  const faults = createFaults(() => run.state().snapshot.world, run.act, pick);
  const start = (node, value) =>
    run.act({ type: 'call', node, request: { type: 'start', seq: 0, value } });
  start(1, 'apple');
  run.step(4 + pick(4));
  start(3, 'pear');
  for (const _ of range(1 + pick(3))) {
    run.step(pick(3));
    faults.drop();
  }
  run.goByPhase();
  return run;
}

test('a duel with lost messages ends on its values, and an adoption is told as one', {
  tags: ['slow'],
}, () => {
  const captions = range(scaleCount(120)).map((seed) => {
    const run = playDuel(seed);
    const caption = run.caption();
    const about = `seed ${seed}: ${caption}`;
    const observed = observeRun(run);
    expect(findFalseSentences(caption, observed), about).toEqual([]);
    expect(caption, about).toMatch(/apple.*pear|pear.*apple/);
    const isChosenInPearsBallot = observed.slots[0].chosen.some(
      ({ ballot, value }) => ballot.server === 3 && value === 'apple',
    );
    if (isChosenInPearsBallot) expect(caption, about).toMatch(says.hadToAdopt({ value: 'apple' }));
    return caption;
  });
  expect(captions.join()).toMatch(says.hadToAdopt({ value: 'apple' }));
  expect(captions.join()).toContain('learned from S1 that apple was chosen');
});
