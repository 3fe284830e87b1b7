import type { Run } from '../scenario/run';
import type { RecordedCaption } from '../scenario/sharing/record/scriptWriter';
import type { SnapshotId } from '../sim/history';

/** A caption at an event index. `order` sorts captions at the same index. */
export type DraftSlide = RecordedCaption & { readonly order: number };

/** The user's edits to a run's captions. A draft applies only to its own run. */
export interface LessonDraft {
  readonly run: Run;
  /** Null keeps the scenario's own. */
  readonly title: string | null;
  readonly summary: string | null;
  readonly notes: readonly SlideEdit[];
}

/**
 * Replaces any slide with the same order at that snapshot. Empty text deletes it. Edits belong to
 * snapshots, not event indexes, so they follow their branch when the user switches or undoes.
 */
interface SlideEdit extends DraftSlide {
  readonly snapshot: SnapshotId;
}

/** The current branch, as the lesson editor sees it. */
export interface CaptionedBranch {
  readonly run: Run;
  /** The script's own slides on this branch. */
  readonly beats: readonly DraftSlide[];
  idAt(eventIndex: number): SnapshotId | undefined;
}

/** Returns an empty draft if `draft` is null or belongs to another run. */
export const getDraftForBranch = (
  draft: LessonDraft | null,
  { run }: CaptionedBranch,
): LessonDraft => (draft?.run === run ? draft : { run, title: null, summary: null, notes: [] });

export function hasDraftEdits(draft: LessonDraft | null, branch: CaptionedBranch): boolean {
  const { title, summary } = getDraftForBranch(draft, branch);
  return title !== null || summary !== null || getEditsOnBranch(draft, branch).length > 0;
}

/** The script's slides on the current branch, with the user's edits applied. */
export function getDraftSlides(
  draft: LessonDraft | null,
  branch: CaptionedBranch,
): readonly DraftSlide[] {
  const notes = getEditsOnBranch(draft, branch);
  const own = branch.beats.filter(
    (slide) => !notes.some((note) => isSameSlidePosition(note, slide)),
  );
  const written = notes
    .filter(({ text, point }) => text !== '' || point)
    .map(({ snapshot: _snapshot, ...slide }) => slide);
  return [...own, ...written].sort((a, b) => a.eventIndex - b.eventIndex || a.order - b.order);
}

const getEditsOnBranch = (draft: LessonDraft | null, branch: CaptionedBranch) =>
  getDraftForBranch(draft, branch).notes.filter(
    ({ eventIndex, snapshot }) => branch.idAt(eventIndex) === snapshot,
  );

export const isSameSlidePosition = (a: DraftSlide, b: DraftSlide): boolean =>
  a.eventIndex === b.eventIndex && a.order === b.order;
