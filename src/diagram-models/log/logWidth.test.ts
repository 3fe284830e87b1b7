import { expect, test } from 'vitest';
import { openRun } from '../../session/facts/clicks.testkit';
import { getProtocolLabels } from '../../session/snapshot/protocolLabels';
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
