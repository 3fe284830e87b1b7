import { formatParseError } from '#engine/scenario/format/parseError';
import { isAuthored, isBeTheNetwork } from '#engine/scenario/runKinds';
import { type Recording, recordAsWritten } from '#engine/scenario/sharing/record/recordAsScenario';
import { hasDraftEdits } from '#engine/session/drafts/lessonDraft';
import { downloadFile } from '../../design-system/downloadFile';
import { findExercisePath } from '../drafts/recordDraft';
import type { PageSession } from '../pageSession';
import { createExportFileName, recordSession } from './sessionExport';

/**
 * The file that *Save file* writes: the current branch, at its moment. A lesson, exercise or puzzle
 * in which the user has not acted is saved whole, however far it has been played.
 */
export function recordFile(session: PageSession, title = ''): Recording {
  const { speed } = session.store.getState();
  const { run, path } = session.record.getCurrentRun();
  const draft = session.draft.getState();
  const hasActed = path.deviations.length > 0;
  const isEdited = hasDraftEdits(draft, session.record.getCaptionedBranch());
  if (isAuthored(run.scenario) && !hasActed && !isEdited)
    return recordAsWritten(run, title || undefined);
  const options = {
    keepsMode: isBeTheNetwork(run.scenario),
    moment: { eventIndex: session.record.getCursor(), speed },
    ...(title && { title }),
  };
  const exercisePath = hasActed ? null : findExercisePath(session, draft);
  return recordSession(session, draft, options, exercisePath ?? path);
}

/** Downloads the current run as a scenario file. Returns a status message. */
export const downloadRecording = (session: PageSession, title: string): string =>
  downloadScenario(recordFile(session, title));

/** Returns a status message. A part of a run is never saved. */
export function downloadScenario({ text, scenario, ending, refused }: Recording): string {
  if (refused) return `It cannot be saved: ${formatParseError(refused)}`;
  if (ending.stopped)
    return `It cannot be saved: at event ${ending.eventIndex + 1}, ${ending.stopped}.`;
  downloadFile(createExportFileName(scenario.title, '.json'), 'application/json', text);
  return 'Saved.';
}
