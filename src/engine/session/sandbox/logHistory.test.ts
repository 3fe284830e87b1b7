import { expect, test } from 'vitest';
import { PRESETS } from '#coursework/log-setup/presets';
import { buildScenario } from '#testing/engine/randomLogs.testkit';
import { createNewRun, createSandboxScenario } from './newRun.ts';

const [TWO_HOLES, TAKEOVER] = PRESETS.map(({ log }) => log);

test('the first caption names the last leader only if the log shows its ballot', () => {
  expect(buildScenario('multi', TAKEOVER).summary).toContain('S2 led last');
  expect(buildScenario('multi', TWO_HOLES).summary.match(/S\d/g)).toEqual(['S1']);
});

test('a later run does not inherit the seed that makes a log’s successor time out first', () => {
  const scenario = buildScenario('multi', TAKEOVER);
  const { seed } = createSandboxScenario().cluster;
  expect(scenario.cluster.seed).not.toBe(seed);
  expect(createNewRun(scenario, { protocol: 'basic' }).cluster.seed).toBe(seed);
});
