import { describe, expect, test } from 'vitest';
import { testSeeds } from '../../scenario/seeds.testkit';
import { listMissingSlots } from '../snapshot/missingSlots';
import { OUTAGES, openBareRun, PROTOCOLS, playFaultyRun } from './faultyRuns.testkit';
import { listLackingSlots, listLagsBetween } from './lagTrace';
import { createRunTraceBuilder } from './runTrace';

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
    for (const { toldBy } of lag.learned) expect(others).toContain(toldBy);
  });

  testSeeds('a lag holds only missing slots, and is the same after a fork', 30, (seed) => {
    const { branch } = playFaultyRun(protocol, seed);
    const { trace, length } = branch;
    for (let at = 0; at <= length; at += 7)
      for (const lag of listLagsBetween(trace, at, at)) {
        const lacking = listLackingSlots(lag);
        const missing = listMissingSlots(branch.snapshotAt(at), lag.server);
        expect(missing).toEqual(expect.arrayContaining(lacking));
        expect(lacking.length > 0).toBe(lag.closedAt === null);
      }
    const eventIndex = Math.min(length, trace.actions[0] + 3 * seed);
    const snapshot = branch.snapshotAt(eventIndex);
    const fork = createRunTraceBuilder(branch.run, { trace, eventIndex, snapshot });
    for (let at = eventIndex + 1; at <= length; at++)
      fork.append(at, branch.eventAt(at), branch.recordAt(at), branch.snapshotAt(at));
    expect(fork.snapshot().lags).toEqual(trace.lags);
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
