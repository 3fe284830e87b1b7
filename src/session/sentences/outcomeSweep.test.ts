import { range } from 'd3-array';
import { describe, expect, test } from 'vitest';
import { renderPhrase } from '../../paxos/phrase';
import { testSeeds } from '../../scenario/seeds.testkit';
import { openRun } from '../facts/clicks.testkit';
import { explainRun } from '../facts/explainRun';
import { getOutcomeScope } from '../facts/outcomeScope';
import { OUTAGES, PROTOCOLS, playFaultyRun } from '../history/faultyRuns.testkit';
import { hasBusyClient } from '../history/visibleChanges';
import { listMissingSlots } from '../snapshot/missingSlots';
import { findFalseSentences, observeRun } from './claims/outcome.testkit';
import { describeOutcome } from './outcome';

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
  testSeeds('the outcome before each request of a faulty run is true and in order', 30, (seed) => {
    const { branch, sourceAt } = playFaultyRun(protocol, seed);
    const ends = [...branch.trace.requests.map(({ eventIndex }) => eventIndex - 1), branch.length];
    for (const source of ends.map((at) => sourceAt(at))) {
      const outcome = describeOutcome(
        getOutcomeScope({ ...source, ...explainRun(source) }, branch.run),
      );
      if (!outcome) continue;
      const caption = renderPhrase(outcome);
      const observed = observeRun({
        session: { record: { ...branch, getCurrentRun: () => branch } },
        state: () => source,
      });
      expect(findFalseSentences(caption, observed), `${seed}: ${caption}`).toEqual([]);
    }
  });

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
        for (let presses = 0; playback.nextPhase(); presses++) expect(presses).toBeLessThan(30);
        expectOutcome();
      });
    }
});
