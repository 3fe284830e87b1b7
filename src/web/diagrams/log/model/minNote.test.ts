import { range } from 'd3-array';
import { expect, test } from 'vitest';
import { getProtocolLabels } from '#engine/snapshot/protocolLabels';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { buildLogModel } from './buildLogModel.ts';
import { describeKeptEntries } from './minNote.ts';
import { RUNNING_LOG_OPTIONS } from './runningLog.ts';

const build = ({ snapshot, scenario }, sumServers) =>
  buildLogModel({
    snapshot,
    scenario,
    labels: getProtocolLabels(snapshot.protocol),
    ...RUNNING_LOG_OPTIONS,
    notes: [describeKeptEntries],
    sumServers,
    isCaptionOnMin: true,
  });

/** The server that the note on entries that wait for Min, or a red label's clause, speaks of. */
const listNarrators = ({ notes, rows }) =>
  [
    ...notes.map(({ text }) => text).filter((text) => text.includes('its Min waits')),
    ...rows.filter(({ isHoldUpClause }) => isHoldUpClause).map(({ holdUp }) => holdUp),
  ].map((text) => /S\d/.exec(text)[0]);

const CASES = [3, 5].flatMap((peers) =>
  ['crash', 'partition'].flatMap((fault) => [1, 2].map((before) => ({ peers, fault, before }))),
);

test.each(CASES)(
  'the note and the red label follow the sum, whichever of $peers servers has it: a $fault after $before requests',
  { tags: ['slow'] },
  ({ peers, fault, before }) => {
    const run = openRun({ protocol: 'basic', peers });
    const servers = range(1, peers + 1);
    const narrators = new Set();
    for (const request of range(before + 2)) {
      if (request === before)
        run.act(
          fault === 'crash'
            ? { type: 'crash', node: peers, storage: 'kept' }
            : { type: 'partition', groups: [[peers], [...servers.slice(0, -1), 101]] },
        );
      run.call(0, 'put', `${request}`);
      while (run.goByPhase(1).length > 0)
        for (const first of servers) {
          const model = build(run.state(), [first, ...servers]);
          if (!model.minSum) continue;
          for (const narrator of listNarrators(model)) {
            expect(narrator).toBe(model.minSum.server);
            narrators.add(narrator);
          }
        }
    }
    expect(narrators.size).toBeGreaterThan(1);
  },
);
