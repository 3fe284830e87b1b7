import { expect, test } from 'vitest';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { layOutSandboxTimeline } from '#testing/web/diagrams/sandboxPicture.testkit';
import { withCitedColumns } from './citedColumns.ts';
import { buildBallotsTimeline } from './columnTimeline.ts';

test('no fold hides the column of a cited message', () => {
  const run = openRun({ clerks: 3 });
  for (const client of [0, 1, 2]) run.call(client, 'put', String(client));
  run.rest();
  const model = buildBallotsTimeline(run.source(), 0);
  const listShown = (one) =>
    layOutSandboxTimeline(
      run.session,
      { width: 560, height: 300, em: 14 },
      one,
    ).columns.columns.map(({ column }) => column.key);
  const folded = model.columns.columns.filter(({ key }) => !listShown(model).includes(key));
  const marks = folded.flatMap(({ key, marks }) =>
    marks.flatMap(({ message }) => (message ? { key, id: message.id } : [])),
  );
  expect(marks.length).toBeGreaterThan(0);
  for (const { key, id } of marks)
    expect(
      listShown({
        ...model,
        columns: withCitedColumns(model.columns, { citations: [{ ids: [id] }] }),
      }),
    ).toContain(key);
});
