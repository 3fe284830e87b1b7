import { compareBallots } from '#protocols/shared/ballot';
import type { ImportedStep, ImportedTrace } from '../trace.ts';

/** One peer's logged state for one instance or slot. */
export interface ImportedLogCell {
  readonly state: 'promised' | 'proposed' | 'accepted' | 'decided' | 'forgotten';
  /** The latest ballot that the peer has promised or accepted in the slot. */
  readonly ballot: ImportedStep['ballot'];
  readonly value: string | null;
}

/**
 * Returns every peer's state in every slot after the steps up to and including index `until`. The
 * result is keyed by {@link getImportedCellKey}.
 */
export function getImportedLogCells(
  { steps }: ImportedTrace,
  until: number,
): ReadonlyMap<string, ImportedLogCell> {
  const cells = new Map<string, ImportedLogCell>();
  const proposed = new Map<string, string | null>();
  for (const step of steps.slice(0, until + 1)) {
    const { act, position: slot, ballot, value, peer, from } = step;
    if (slot === null) continue;
    if (act === 'accept') proposed.set(voteKey(step), value);
    const key = getImportedCellKey(peer, slot);
    const before = cells.get(key);
    if (act === 'forget') cells.set(key, { state: 'forgotten', ballot: null, value: null });
    if (act === 'decide' || (act === 'decided' && before?.state !== 'decided'))
      cells.set(key, { state: 'decided', ballot: before?.ballot ?? null, value });
    if (peer !== from || before?.state === 'decided') continue;
    if (act === 'accepted')
      cells.set(key, {
        state: 'accepted',
        ballot,
        value: value ?? proposed.get(voteKey(step)) ?? null,
      });
    // A leader often logs no promise or vote of its own.
    else if (act === 'accept' && (before?.state ?? 'proposed') === 'proposed')
      cells.set(key, { state: 'proposed', ballot, value });
    else if (act === 'promise' && (!before || before.state === 'forgotten'))
      cells.set(key, { state: 'promised', ballot, value: null });
    else if (act === 'promise' && before?.state === 'promised' && above(step, before))
      cells.set(key, { ...before, ballot });
  }
  return cells;
}

export function getImportedCellKey(peer: number, slot: number): string {
  return `${peer}/${slot}`;
}

function above({ ballot }: ImportedStep, before: ImportedLogCell): boolean {
  return ballot !== null && (before.ballot === null || compareBallots(ballot, before.ballot) > 0);
}

function voteKey({ position: slot, ballot }: ImportedStep): string {
  return JSON.stringify([slot, ballot]);
}
