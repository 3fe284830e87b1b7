/* The history that a student is building stays with the tab, so that a reload or a look at the lesson keeps it. */

import * as v from 'valibot';
import { formatTable, type VoteTable } from '#coursework/practice/table';
import { tabStorage } from '../../services/storage.ts';

const KEY = 'practiceHistory';
const acceptors = v.pipe(v.array(v.number()), v.readonly());
const round = v.object({
  ballot: v.number(),
  promisers: acceptors,
  value: v.string(),
  voters: acceptors,
});

const schema = v.object({
  history: v.pipe(v.array(round), v.readonly()),
  /** The ballot being built. */
  draft: v.object({
    /** Set for a ballot that the table does not show. */
    hiddenBallot: v.exactOptional(v.number()),
    promisers: acceptors,
    ownValue: v.exactOptional(v.string()),
    /** Set in phase 2. */
    voters: v.exactOptional(acceptors),
  }),
});
const storedSchema = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({ ...schema.entries, table: v.string() }),
);

export type UnfinishedHistory = v.InferOutput<typeof schema>;

export const NEW_HISTORY: UnfinishedHistory = { history: [], draft: { promisers: [] } };

/** Null if the student has not begun one for this table. */
export function loadUnfinishedHistory(table: VoteTable): UnfinishedHistory | null {
  const { success, output } = v.safeParse(storedSchema, tabStorage.read(KEY));
  return success && output.table === formatTable(table, String) ? output : null;
}

export function saveUnfinishedHistory(table: VoteTable, built: UnfinishedHistory | null): void {
  tabStorage.write(KEY, built && JSON.stringify({ ...built, table: formatTable(table, String) }));
}
