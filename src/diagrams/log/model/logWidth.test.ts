import { expect, test } from 'vitest';
import { getProtocolLabels } from '../../../run/snapshot/protocolLabels';
import { openRun } from '../../../testing/narration/clicks.testkit';
import { measureRunningLog, RUNNING_LOG_OPTIONS } from './runningLog';

test('the log makes room for a request when it is sent, and keeps its width during the round', () => {
  const run = openRun({ protocol: 'basic', peers: 3 });
  function measure() {
    const { snapshot, scenario } = run.state();
    const log = { snapshot, scenario, labels: getProtocolLabels('basic'), ...RUNNING_LOG_OPTIONS };
    return measureRunningLog(log, run.state()).width;
  }
  const widths = new Set();
  for (const value of 'uvwxyz') {
    run.call(0, 'put', value);
    const whenSent = measure();
    run.rest();
    expect(measure(), value).toBe(whenSent);
    widths.add(whenSent);
  }
  expect(widths.size).toBeGreaterThan(1);
});

test.each(['basic', 'multi', 'pmmc'])(
  '%s: the edge stays while the requests of three clients overlap',
  { tags: ['slow'] },
  (protocol) => {
    const run = openRun({ protocol, peers: 3, clerks: 3 });
    for (let i = 0; i < 60; i++) run.call(i % 3, 'put', 'x');
    const widths = new Set();
    for (let i = 0; i < 200; i++) {
      run.step();
      const { snapshot, scenario } = run.state();
      const log = {
        snapshot,
        scenario,
        labels: getProtocolLabels(protocol),
        ...RUNNING_LOG_OPTIONS,
      };
      widths.add(measureRunningLog(log, run.state()).timelineWidth);
    }
    expect(widths.size).toBe(1);
  },
);
