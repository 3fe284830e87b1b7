/* The notes under the log that only slides have. */

import type { LogRowView } from '../../paxos/viewModels';
import type { LogColumn, LogNote, LogRow } from '../../ui/diagrams/log/model';
import type { LogSource } from './logSource';

/** States the rule for Min only where the numbers on the slide bear it out. */
export function describeMinRule(
  source: LogSource,
  rows: readonly LogRowView[],
): readonly LogNote[] {
  const isDrawn = (id: 'done' | 'heard'): boolean =>
    source.fields.includes(id) && !source.reservedFields?.includes(id);
  const min = Math.min(...rows.map(({ progress }) => progress.done ?? -1)) + 1;
  const followsDone = rows.every(({ progress }) => progress.firstKept === min);
  if (followsDone && isDrawn('done')) {
    const text = min === 0 ? 'Min = 0: a server has no Done yet' : `Min = lowest Done + 1 = ${min}`;
    return [{ kind: 'gc', text }];
  }
  const followsHeard = rows.every(
    ({ progress, heardProgress }) =>
      progress.firstKept === Math.min(...heardProgress.map(({ slot }) => slot ?? -1)) + 1,
  );
  const hasForgotten = rows.some(({ progress }) => progress.firstKept > 0);
  const isShown = followsHeard && hasForgotten && isDrawn('heard');
  return isShown ? [{ kind: 'gc', text: 'Min = lowest Done + 1, once all are heard' }] : [];
}

/** Stands in for the window field, and names the frames around the cells. */
export function describeWindows(
  { labels }: LogSource,
  rows: readonly LogRow[],
): readonly LogNote[] {
  const { position, first } = labels;
  const windows = rows.flatMap(({ name, window }) =>
    window ? `${name} ${position}s ${window.map((column) => column + first).join('–')}` : [],
  );
  return windows.length > 0 ? [{ kind: 'window', text: `window: ${windows.join(', ')}` }] : [];
}

export function describeMajorities({ cells }: LogColumn): readonly LogNote[] {
  const notes = cells.flatMap(({ value, majority }): LogNote[] =>
    value && majority ? [{ kind: 'info', value, text: majority }] : [],
  );
  return [...new Map(notes.map((note) => [note.text, note])).values()];
}
