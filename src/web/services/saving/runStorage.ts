import * as v from 'valibot';
import { savedEditsSchema } from '../drafts/savedEdits';
import type { RecordKind, RecordStorage, StoredRecord } from '../recordStorage';

const MAX_RUNS = 200;
const MAX_RUNS_WITH_HISTORY = 20;

const detailsSchema = v.object({
  position: v.nullable(
    v.object({
      slide: v.number(),
      caption: v.picklist(['event', 'newRun', 'routine', 'outcome', 'milestone']),
      resume: v.exactOptional(v.string()),
    }),
  ),
  /** The picture and the opened round, as options of an address. */
  drawing: v.string(),
  /** See `hashActions`. Null until the run has an action of the user's. */
  revision: v.nullable(v.string()),
  /** The ids of the runs that Undo brings back, oldest first. */
  replaces: v.array(v.string()),
  requestOptions: v.optional(
    v.object({
      sender: v.nullable(v.number()),
      firstServers: v.record(v.string(), v.optional(v.number())),
      only: v.boolean(),
      autoplay: v.boolean(),
    }),
  ),
  /** See `encodeBranches`. A history without branches is an earlier release's. */
  branches: v.optional(v.string()),
  history: v.optional(v.string()),
  edits: v.optional(savedEditsSchema),
});

export const sessionDetailsSchema = v.object({ ...detailsSchema.entries, id: v.string() });

const runSchema = v.object({
  ...detailsSchema.entries,
  /** The text of a link. */
  run: v.string(),
  title: v.string(),
  events: v.number(),
  editedAt: v.number(),
});

/** What a link leaves out of a run, because it matters only in the browser that made it. */
export type RunDetails = v.InferOutput<typeof sessionDetailsSchema>;
export type RunContent = v.InferOutput<typeof runSchema>;
export type StoredRun = StoredRecord<RunContent>;
export type RunStorage = RecordStorage<RunContent>;

export const RUNS: RecordKind<RunContent> = {
  prefix: 'paxoscope.run.',
  schema: runSchema,
  getRevision: ({ revision }) => revision ?? '',
};

/** The runs with an action, most recently changed first. A tab stores others only for Undo. */
export const listRecentRuns = (storage: RunStorage): readonly StoredRun[] =>
  storage.list().filter(({ revision }) => revision !== null);

/** Removes the oldest runs and undo histories, with the edits, whose result is in a draft. Returns a notice if a run went. */
export function enforceRunLimits(storage: RunStorage): string | null {
  const runs = storage.list().filter(({ isSaved }) => isSaved);
  const removed = runs.slice(MAX_RUNS);
  for (const { id } of removed) storage.remove(id);
  for (const { history, edits: _, ...run } of runs.slice(MAX_RUNS_WITH_HISTORY, MAX_RUNS))
    if (history !== undefined) storage.put(run.id, run);
  const titles = removed.map(({ title }) => `“${title}”`).join(', ');
  return titles ? `Recent runs keeps ${MAX_RUNS} runs, so the oldest has gone: ${titles}.` : null;
}
