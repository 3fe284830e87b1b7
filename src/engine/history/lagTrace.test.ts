import { describe, expect, test } from 'vitest';
import { OUTAGES, openBareRun, PROTOCOLS } from '#testing/engine/faultyRuns.testkit';
import { listMissingSlots } from '../snapshot/missingSlots.ts';
import { listLackingSlots } from './lagTrace.ts';

/** The first of the others proposes or leads. */
const FOLLOWERS = { basic: [3, [1, 2]], multi: [3, [2, 1]], pmmc: [1, [3, 2]] };

describe.each(PROTOCOLS)('%s', (protocol) => {
  test('nobody is behind in a calm run', () => {
    const run = openBareRun({ protocol });
    run.put(4);
    expect(run.branch.trace.lags).toEqual([]);
  });

  test.each(['crash', 'suspension', 'partition', 'deafness'])('a %s leaves one lag', (kind) => {
    const run = openBareRun({ protocol });
    const [server, others] = FOLLOWERS[protocol];
    const [fault, repair] = OUTAGES[kind](server, others);
    run.act(fault);
    run.put(2);
    const missing = listMissingSlots(run.branch.snapshot, server);
    expect(missing).toHaveLength(2);
    expect(run.branch.trace.lags.map(listLackingSlots)).toEqual([missing]);
    run.act(repair);
    run.wait(2000, () => listMissingSlots(run.branch.snapshot, server).length > 0);
    const [lag] = run.branch.trace.lags;
    expect(lag.closedAt).toBe(run.branch.eventIndex);
    for (const { report } of lag.learned) expect(others).toContain(report.from);
  });
});

test('a cut link and a lost disk leave a server behind', () => {
  const run = openBareRun({ protocol: 'basic' });
  run.act(OUTAGES['cut link'](3, [1])[0]);
  run.put(2);
  run.act({ type: 'crash', node: 2 });
  run.act({ type: 'restart', node: 2, storage: 'lost' });
  const lacking = run.branch.trace.lags.map((lag) => `S${lag.server}: ${listLackingSlots(lag)}`);
  expect(lacking).toEqual(['S3: 0,1', 'S2: 0,1']);
});
