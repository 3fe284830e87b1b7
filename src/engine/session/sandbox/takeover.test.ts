import { range } from 'd3-array';
import { expect, test } from 'vitest';
import { runToVerdict } from '../../scenario/verdict.ts';
import { getActiveLeaders } from '../../snapshot/leaderView.ts';
import { createScriptBuilder } from '../experiments/scriptBuilder.ts';
import { createNewRun, createSandboxScenario } from './newRun.ts';

/** How many servers are elected after the first leader of a new PMMC run crashes. */
function countSuccessors(peers, seed) {
  const run = createNewRun(createSandboxScenario(), { protocol: 'pmmc', peers });
  const builder = createScriptBuilder({ ...run.cluster, seed });
  const leader = builder.electLeader();
  builder.add('run', { ms: 100 });
  builder.add('kill', { peer: leader });
  builder.add('run', { ms: 600 });
  const elected = new Set();
  const scenario = { ...run, cluster: builder.cluster, script: builder.script };
  runToVerdict(scenario, (snapshot) => {
    if (snapshot.world.nodes.every(({ status }) => status === 'up')) return;
    for (const server of getActiveLeaders(snapshot)) elected.add(server);
  });
  return elected.size;
}

test.each([3, 5])(
  'in a new PMMC run with %i servers, a crash usually elects one leader',
  { tags: ['slow'] },
  (peers) => {
    const counts = range(40).map((seed) => countSuccessors(peers, seed));
    expect(counts).not.toContain(0);
    expect(counts.filter((count) => count === 1).length).toBeGreaterThanOrEqual(32);
  },
);
