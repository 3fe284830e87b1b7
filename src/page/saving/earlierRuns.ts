import * as v from 'valibot';
import { readDeviations, writeDeviations } from '../../scenario/sharing/link/linkBody';
import type { Session } from '../../session/session';
import type { SavedSessionStorage } from '../pageSession';

// A saved session holds only the current branch. The branches that its what-ifs have replaced are
// stored beside it, so that Undo still reaches them after a reload.

const count = v.pipe(v.number(), v.integer(), v.minValue(0));
const storedSchema = v.array(
  v.object({ deviations: v.array(v.unknown()), events: count, cursor: count }),
);

/** Null if there are none. */
export function encodeEarlierRuns({ branches }: Session): string | null {
  const runs = branches.getEarlierRuns().map(({ path, cursor }) => ({
    deviations: writeDeviations(path.deviations),
    events: path.length,
    cursor,
  }));
  return runs.length > 0 ? JSON.stringify(runs) : null;
}

/** @param run the text of the saved run that has just been opened */
export function restoreEarlierRuns(
  session: Session,
  storage: SavedSessionStorage,
  run: string,
): void {
  const text = storage.loadEarlierRuns?.(run);
  if (!text || session.isPartlyLoaded()) return;
  try {
    const runs = v.parse(storedSchema, JSON.parse(text)).map(({ deviations, events, cursor }) => ({
      path: { deviations: readDeviations(deviations, events), length: events },
      cursor,
    }));
    session.branches.setEarlierRuns(runs);
  } catch {
    session.notices.showToast('Your run is back, but its saved undo history is damaged.');
  }
}
