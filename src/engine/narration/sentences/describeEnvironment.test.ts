import { expect, test } from 'vitest';
import { asText, says } from '#testing/captions.testkit';
import {
  LATE_REJECTION_SCRIPT,
  TAKEOVER_SCRIPT,
} from '#testing/engine/narration/takeoverScripts.testkit';
import { createBranch } from '../../history/branch.ts';
import { decodeScenario } from '../../scenario/format/index.ts';
import { createRun } from '../../scenario/run.ts';
import { getEventSummary } from './eventSummary.ts';
import { narrateSummary } from './narrator.ts';

/** Returns each event's headline and all narration text, in order. */
function describeScript(script: readonly unknown[], peers = 3) {
  const cluster = { protocol: 'multi', peers, delivery: 'manual' };
  const decoded = decodeScenario(
    JSON.stringify({ format: 'paxoscope/1', title: 'A test', cluster, script }),
  );
  if (!decoded.ok) throw new Error(`${decoded.pointer}: ${decoded.reason}`);
  const branch = createBranch(createRun(decoded.scenario));
  while (!branch.run.isFinished(branch.snapshot) && branch.forward());
  expect(branch.snapshot.cue.failure).toBeNull();
  return Array.from({ length: branch.length }, (_, i) => {
    const account = getEventSummary(branch, i + 1);
    return account && narrateSummary(account, 'papers');
  });
}

const check = (peer: string) => ({ fire: { peer, timer: 'heartbeatCheck' } });

test('a heartbeat check reports that the leader is alive, also on the leader itself', () => {
  expect(describeScript(LATE_REJECTION_SCRIPT, 5)[10]?.headline).toBe(
    'S4 has heard from S5 since its last check, and keeps following it.',
  );
  expect(describeScript([...TAKEOVER_SCRIPT, check('S3')]).at(-1)?.headline).toBe(
    'S3 believes it leads, so its heartbeat check does nothing.',
  );
});

test('a leader’s headline describes its request, not its own vote', () => {
  expect(describeScript(TAKEOVER_SCRIPT)[4]?.headline).toBe(
    asText(
      'S1 believes it leads, so it proposes A in slot 1 with 1.S1 ',
      says.withoutPhase1(),
      '.',
    ),
  );
});

test('a lost message is named with its slot', () => {
  const [, , , , asked] = describeScript([
    ...TAKEOVER_SCRIPT.slice(0, 4),
    { partition: [['S1'], ['S2', 'S3']] },
    ...TAKEOVER_SCRIPT.slice(4, 6),
  ]).slice(1);
  expect(asked?.details.map(({ text }) => text)).toContain(
    asText('The accept 1.S1 in slot 1 to S2 ', says.lostOnCutLink({ from: 'S1', to: 'S2' }), '.'),
  );
});
