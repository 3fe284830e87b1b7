/*
 * Saves the history of ballots that a student is building for a practice problem in the tab's
 * session storage. The history then survives a reload or a visit to the lesson.
 */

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
  /** The ballot that the student is currently building. */
  draft: v.object({
    /**
     * The ballot's number, if the student is running an extra ballot that does not appear in the
     * table of votes.
     */
    hiddenBallot: v.exactOptional(v.number()),
    promisers: acceptors,
    ownValue: v.exactOptional(v.string()),
    /** The acceptors selected to vote. It is set only once the ballot has reached phase 2. */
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

/**
 * Returns the history that the student was building for this table of votes, or null if they have
 * not begun one.
 */
export function loadUnfinishedHistory(table: VoteTable): UnfinishedHistory | null {
  const { success, output } = v.safeParse(storedSchema, tabStorage.read(KEY));
  return success && output.table === formatTable(table, String) ? output : null;
}

export function saveUnfinishedHistory(table: VoteTable, built: UnfinishedHistory | null): void {
  tabStorage.write(KEY, built && JSON.stringify({ ...built, table: formatTable(table, String) }));
}
