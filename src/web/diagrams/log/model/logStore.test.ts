import { expect, test } from 'vitest';
import { getSlotFacts } from '#engine/safety/recordFacts';
import { getLogProgress } from '#engine/snapshot/logMarkers';
import { getProtocolLabels } from '#engine/snapshot/protocolLabels';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { loadBundled } from '#testing/engine/scenario/catalogue.testkit';
import { createTestSession } from '#testing/engine/session/session.testkit';
import { buildLogModel } from './buildLogModel.ts';
import { listStoreKeys } from './logStore.ts';
import { RUNNING_LOG_OPTIONS } from './runningLog.ts';

function getStore({ snapshot, scenario }, row) {
  const labels = getProtocolLabels(snapshot.protocol);
  return buildLogModel({ snapshot, scenario, labels, ...RUNNING_LOG_OPTIONS }).rows[row].values.at(
    -1,
  );
}

test.each([
  { 'alice.email.address': 'alice.email…', 'bob.email.address': 'bob.email.a…' },
  { 'customer.number.1': 'cust…mber.1', 'customer.number.12': 'cust…ber.12' },
  { 'customer.no.1.address': 'cust…1.addr…', 'customer.no.2.address': 'cust…2.addr…' },
])('long keys keep their start and what tells them apart: %j', (headings) => {
  const run = openRun({ protocol: 'basic', peers: 3 });
  for (const key of Object.keys(headings)) {
    const call = { op: 'put', key, value: '1', servers: [1, 2, 3] };
    run.act({ type: 'call', node: 101, request: { type: 'call', call } });
    run.goByPhase();
  }
  const [first, second] = Object.values(headings);
  expect(listStoreKeys(run.state()).subcolumns.map(({ heading }) => heading)).toEqual([
    first,
    second,
  ]);
  expect(getStore(run.state(), 0).accessibleName).toBe(
    `S1, key/value store: ${first}: 1, ${second}: 1`,
  );
});

test('a skipped duplicate is not marked as a write', () => {
  const { session, state } = createTestSession(loadBundled('course/07-at-most-once-twice'));
  session.playback.goToEnd();
  const marks = new Set();
  for (let at = 0; at <= state().eventIndex; at++) {
    const snapshot = session.record.snapshotAt(at);
    for (const server of [1, 2, 3]) {
      const { applied } = getLogProgress(snapshot, server);
      const isSkipped =
        applied !== null && getSlotFacts(snapshot.facts, applied).skippedBy?.includes(server);
      if (isSkipped)
        marks.add(getStore({ ...state(), snapshot }, server - 1).entries[0].access?.kind ?? 'none');
    }
  }
  expect([...marks]).toEqual(['none']);
});
