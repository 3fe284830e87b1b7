import { expect, test } from 'vitest';
import { getSlotFacts } from '#engine/safety/recordFacts';
import { getLogProgress } from '#engine/snapshot/logMarkers';
import { getProtocolLabels } from '#engine/snapshot/protocolLabels';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { loadBundled } from '#testing/engine/scenario/catalogue.testkit';
import { createTestSession } from '#testing/engine/session/session.testkit';
import { layOutSandboxLog, PICTURE_BOXES } from '#testing/web/diagrams/sandboxPicture.testkit';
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
  { 'customer.number.1': 'custom…ber.1', 'customer.number.12': 'custom…er.12' },
  { 'customer.no.1.address': '…o.1.address', 'customer.no.2.address': '…o.2.address' },
])('long keys keep what tells them apart: %j', (headings) => {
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

function put(run, key, value) {
  const call = { op: 'put', key, value, servers: [1, 2, 3] };
  run.act({ type: 'call', node: 101, request: { type: 'call', call } });
  run.goByPhase();
}

test.each([
  ['name', 'city', 'list'],
  ['a', 'b', undefined],
])('a crashed server’s %s is marked as old, and its %s as missing', (first, second, form) => {
  const run = openRun({ protocol: 'basic', peers: 3 });
  put(run, first, 'amsterdam');
  run.act({ type: 'crash', node: 3, storage: 'kept' });
  put(run, first, 'rotterdam');
  put(run, second, '7');
  const { layout, values } = layOutSandboxLog(run.session, PICTURE_BOXES['1440×900']);
  expect(layout.fields.at(-1).form).toBe(form);
  const stores = values.map((row) => row.at(-1));
  expect(stores.map(({ entries }) => entries.filter(({ isStale }) => isStale).length)).toEqual([
    0, 0, 2,
  ]);
  expect(stores[2]).toMatchObject({
    accessibleName: `S3, key/value store: ${first}: amsterdam`,
    reason: `S3 is behind S1: ${first} is old, and ${second} is missing.`,
  });
});

test('a log of plain values has no store until the first request', () => {
  const run = openRun({ protocol: 'basic', peers: 3 });
  const hasStore = () =>
    layOutSandboxLog(run.session, PICTURE_BOXES['1280×720']).model.fields.some(
      ({ id }) => id === 'store',
    );
  expect(hasStore()).toBe(true);
  run.act({ type: 'call', node: 1, request: { type: 'start', seq: 0, value: 'A' } });
  run.goByPhase();
  expect(hasStore()).toBe(false);
  run.call();
  expect(hasStore()).toBe(true);
});
