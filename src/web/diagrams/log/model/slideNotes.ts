/* Writes the notes under the log that appear only on slides. */

import type { MinReason } from '#engine/narration/facts/facts';
import { findMinFormula, findMinReason } from '#engine/narration/facts/slots/minFacts';
import { listHolders } from '#engine/snapshot/minStanding';
import type { LogColumn, LogNote } from '../types.ts';
import { formatFact, formatFactSentence } from './logNotes.ts';
import type { NoteContext } from './logSource.ts';
import { findExplainedStanding } from './minNote.ts';

/**
 * Returns a note under the log that names the servers that garbage collection is waiting for, as
 * seen by the best-informed server.
 */
export function describeMinWait(source: NoteContext): readonly LogNote[] {
  const { snapshot, highlights, standing } = source;
  if (!standing) return [];
  const { observer, min, lowestHeard } = standing;
  const holders = standing.holders.map(({ server }) => server);
  if (holders.length === 0 || holders.includes(observer)) return [];
  const stuck = listHolders(standing, 'fault', 'behind');
  const reason: MinReason | null =
    stuck.length > 0
      ? { kind: 'holdersStuck', observer, min, holders: stuck }
      : findMinReason(snapshot, { observer, min, holders }, lowestHeard);
  if (!reason) return [];
  const text = formatFactSentence(source, reason);
  const briefText = formatFactSentence(source, { ...reason, kind: 'progressAwaited' });
  const isEmphasized = holders.some((server) => highlights?.part?.(server, 'blocking'));
  return [{ kind: 'gc', text, briefText, isEmphasized }];
}

/**
 * Returns a note that shows how one server's Min (the first slot that it keeps) is calculated,
 * short enough for one line on a phone. Empty if another note under the log is already explaining
 * something.
 */
export function describeMinRule(source: NoteContext): readonly LogNote[] {
  if (source.model.notes.some(({ kind }) => kind !== 'info')) return [];
  const standing = findExplainedStanding({ ...source, explainsMin: 'always' });
  if (!standing) return [];
  const text = formatFact(source, findMinFormula(source.snapshot, standing));
  return [{ kind: 'gc', text }];
}

/**
 * Returns a note that lists each replica's proposal window. It replaces the `window` field, and
 * explains the frames drawn around the cells.
 */
export function describeWindows({ labels, model }: NoteContext): readonly LogNote[] {
  const { position, first } = labels;
  const windows = model.rows.flatMap(({ name, window }) =>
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
