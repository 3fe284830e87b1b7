import { expect, test } from 'vitest';
import {
  createExploreRequest,
  runExploration,
  START_SCRIPTS,
} from '#testing/engine/scenario/requests.testkit';

const LOGS = { protocol: 'multi', edition: 3, sync: 'logs' };

/** S1 has decided a without S3, and proposes b. */
const HOLE = [
  ...START_SCRIPTS.multi.slice(0, 5),
  { drop: { kind: 'p2a', to: 'S3' } },
  { deliver: { kind: 'p2a', to: 'S2' } },
  { deliver: { kind: 'p2b', from: 'S2' } },
  { propose: { peer: 'S1', value: 'b' } },
];

test.each([
  ['logs', 'goal'],
  ['heartbeats', 'exhausted'],
])('a search for a way to fill a hole without timers, with sync %s: %s', (sync, verdict) => {
  const aim = { kind: 'goal', condition: { slot: { peer: 'S3', slot: 1, is: 'chosen' } } };
  expect(runExploration(createExploreRequest(HOLE, { ...LOGS, sync }, { aim })).verdict).toBe(
    verdict,
  );
});

test('a takeover with logs in flight is safe in every order', { tags: ['slow'] }, () => {
  const script = [...HOLE, ...START_SCRIPTS.multi.slice(5)];
  const found = runExploration(createExploreRequest(script, LOGS, { bounds: { rounds: 1 } }));
  expect(found.verdict).toBe('exhausted');
  expect(found.states).toBeGreaterThan(1_000);
});
