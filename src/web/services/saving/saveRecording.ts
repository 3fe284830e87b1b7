import { formatParseError } from '#engine/scenario/format/parseError';
import { isAuthored, isBeTheNetwork } from '#engine/scenario/runKinds';
import { type Recording, recordAsWritten } from '#engine/scenario/sharing/record/recordAsScenario';
import { getAskedPicture } from '#engine/session/state/lookBack';
import { downloadFile } from '../../design-system/downloadFile.ts';
import { addLeftOut, describeLeftOut } from '../drafts/leftOut.ts';
import { findExercisePath, isLessonEdited } from '../drafts/recordDraft.ts';
import type { PageSession } from '../pageSession.ts';
import { createExportFileName, recordSession } from './sessionExport.ts';

/**
 * Returns the scenario file that *Save file* writes, which replays the current branch and opens at
 * the cursor. A lesson, exercise or puzzle in which the user has not acted is saved whole, however
 * far it has been played.
 */
export function recordFile(session: PageSession, title = ''): Recording {
  const state = session.store.getState();
  const { run, path } = session.record.getCurrentRun();
  const draft = session.draft.getState();
  // The moves of a solution that is being shown are not the user's.
  const hasActed = path.deviations.length > 0 && session.exercise.findSolutionStart() === null;
  if (isAuthored(run.scenario) && !hasActed && !isLessonEdited(session))
    return recordAsWritten(run, title || undefined);
  const [picture, { axis }] = [getAskedPicture(state), state.lookBack];
  const hand = state.handBackTo;
  const drawing = { ...(picture && { picture }), ...(axis && { axis }), ...(hand && { hand }) };
  const options = {
    keepsMode: isBeTheNetwork(run.scenario),
    moment: { eventIndex: session.record.getCursor(), speed: state.speed, drawing },
    ...(title && { title }),
  };
  const exercisePath = hasActed ? null : findExercisePath(session, draft);
  return recordSession(session, draft, options, exercisePath ?? path);
}

/** Downloads the current run as a scenario file. Returns a status message. */
export const downloadRecording = (session: PageSession, title: string): string =>
  downloadScenario(recordFile(session, title), describeLeftOut(session));

/**
 * Downloads a recorded run as a scenario file, and returns a status message. If only part of the
 * run could be recorded, nothing is saved.
 * @param leftOut the notice about omitted slides from `describeLeftOut`, to append to the message
 */
export function downloadScenario(
  { text, scenario, ending, refused }: Recording,
  leftOut?: string,
): string {
  if (refused) return `It cannot be saved: ${formatParseError(refused)}`;
  if (ending.stopped)
    return `It cannot be saved: at event ${ending.eventIndex + 1}, ${ending.stopped}.`;
  downloadFile(createExportFileName(scenario.title, '.json'), 'application/json', text);
  return addLeftOut('Saved.', leftOut);
}
