import { expect, test } from 'vitest';
import { isForgottenByAll } from '#engine/narration/facts/slots/slotFacts';
import { resolveCaption } from '#engine/session/views/caption';
import { getSubject } from '#engine/session/views/subject';
import { formatAddress } from '#simulator/address';
import { openRun, visitStops } from '#testing/engine/narration/clicks.testkit';
import { layOutShownColumns } from '#testing/web/diagrams/citedColumns.testkit';
import { getText } from '../../types/marks.ts';

/** Steps to the end, and returns the slots that Ballots has been about. */
function followCaptions(run) {
  run.session.choosePicture('ballots');
  const slots = new Set();
  visitStops(run, () => {
    const { text, evidence } = resolveCaption(run.state());
    const columns = layOutShownColumns(run)?.columns ?? [];
    const names = columns.flatMap(({ column }) =>
      column.slotName ? getText([column.slotName]) : [],
    );
    if (names.length === 0 || evidence.slot === null) return;
    expect(names, text).toContain(`instance ${evidence.slot}`);
    slots.add(evidence.slot);
  });
  const { seq } = getSubject(run.state());
  expect(isForgottenByAll(run.state().snapshot, seq), 'the machines are empty').toBe(false);
  return [...slots];
}

test('a lost majority is told once, and after the repair Ballots follows the captions', () => {
  const run = openRun({ peers: 5 });
  run.call();
  run.goByPhase();
  run.act({
    type: 'partition',
    groups: [
      [1, 2],
      [3, 4, 5],
    ],
  });
  run.call(0, 'put', 'y');
  const vain = run.goByPhase().filter(({ caption }) => caption.includes('cannot reach a majority'));
  expect(vain).toHaveLength(1);
  run.act({ type: 'heal' });
  expect(followCaptions(run)).toContain(2);
});

test('a footer gives an answer only once its client has it, and the clients’ line does not repeat it', () => {
  const run = openRun({ clerks: 2 });
  for (const client of [0, 1]) run.call(client, 'put', String(client));
  run.session.choosePicture('ballots');
  const told = new Set();
  visitStops(run, () => {
    const { columns = [], texts = [] } = layOutShownColumns(run) ?? {};
    const listClients = (placed) => getText(placed.map(({ label }) => label)).match(/C\d/g) ?? [];
    const answered = run
      .state()
      .snapshot.facts.calls.filter(({ returnedAt }) => returnedAt !== null);
    for (const client of listClients(columns.flatMap((placed) => placed.texts))) {
      expect(answered.map(({ clerk }) => formatAddress(clerk))).toContain(client);
      expect(listClients(texts)).not.toContain(client);
      told.add(client);
    }
  });
  expect(told).toEqual(new Set(['C1', 'C2']));
});

test('Ballots follows three clients through their instances', () => {
  const run = openRun({ clerks: 3 });
  for (const client of [0, 1, 2]) run.call(client, 'append', String(client));
  expect(followCaptions(run)).toEqual(expect.arrayContaining([0, 1, 2]));
});
