import type { ExportResult } from '#engine/export/boundedBuffer';
import type { RecordedRun, RecordedStep } from '#engine/export/recordedRun';
import type { Writer } from '#engine/export/writers';
import { getDraftNarration, type LessonDraft } from '#engine/history/lessonDraft';
import { narrateEvent } from '#engine/narration/sentences/narrator';
import {
  type Recording,
  type RecordingOptions,
  recordAsScenario,
} from '#engine/scenario/sharing/record/recordAsScenario';
import { runGeneratorToEnd } from '#engine/scenario/sharing/replay';
import type { Session } from '#engine/session/session';

type RecordingMetadata = Omit<RecordingOptions, 'narration' | 'replacesNarration'>;

/**
 * Starts converting the current branch, with its captions and questions, to a scenario. Returns a
 * generator that does the work one event at a time.
 */
export function startSessionRecording(
  { record: { getCurrentRun, getCaptionedBranch } }: Pick<Session, 'record'>,
  draft: LessonDraft | null,
  more: RecordingMetadata = {},
  path = getCurrentRun().path,
): ReturnType<typeof recordAsScenario> {
  const narration = getDraftNarration(draft, getCaptionedBranch());
  return recordAsScenario(getCurrentRun().run, path, {
    ...more,
    narration,
    replacesNarration: true,
  });
}

/**
 * Converts the current branch, including the user's actions, to a standalone scenario that replays
 * it.
 */
export const recordSession = (...of: Parameters<typeof startSessionRecording>): Recording =>
  runGeneratorToEnd(startSessionRecording(...of));

/**
 * Returns a file name for a download, such as "paxoscope-two-proposers-race.json". It keeps the
 * title's letters and digits in any writing system, with their accents.
 */
export function createExportFileName(title: string, extension: string): string {
  const visible = title.replace(/\p{Default_Ignorable_Code_Point}/gu, '');
  const slug = visible
    .toLowerCase()
    .normalize('NFC')
    .match(/[\p{L}\p{N}][\p{L}\p{M}\p{N}]*/gu);
  // 60 UTF-16 units are at most 180 bytes; file systems allow 255. The cut may split a surrogate pair.
  const name = slug
    ?.join('-')
    .slice(0, 60)
    .replace(/\p{Cs}$/u, '');
  return `paxoscope-${name ?? 'run'}${extension}`;
}

/** Collects the events and snapshots of the current branch, as the input for the export writers. */
export function getRecordedRun(session: Session): RecordedRun {
  const { scenario, length } = session.store.getState();
  const steps: RecordedStep[] = [];
  for (let eventIndex = 1; eventIndex <= length; eventIndex++) {
    const [event, outcome, after] = [
      session.record.eventAt(eventIndex),
      session.record.recordAt(eventIndex),
      session.record.snapshotAt(eventIndex),
    ];
    if (event && outcome && after) steps.push({ event, outcome, after });
  }
  return { scenario, initial: session.record.getCurrentRun().run.initial, steps };
}

/** Exports the current branch, using the narrator to describe each event. */
export function exportSession(session: Session, write: Writer): ExportResult {
  return write(getRecordedRun(session), ({ event, outcome, before, after }) => {
    return narrateEvent(event, outcome, before, after).headline;
  });
}
