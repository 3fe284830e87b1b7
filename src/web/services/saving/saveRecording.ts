import { formatParseError } from '#engine/scenario/format/parseError';
import { isBeTheNetwork } from '#engine/scenario/runKinds';
import type { Recording } from '#engine/scenario/sharing/record/recordAsScenario';
import { downloadFile } from '../../design-system/downloadFile';
import type { PageSession } from '../pageSession';
import { createExportFileName, recordSession } from './sessionExport';

/** Downloads the current run as a scenario file. Returns a status message. */
export function downloadRecording(session: PageSession, title: string): string {
  const keepsMode = isBeTheNetwork(session.store.getState().scenario);
  const options = { keepsMode, ...(title && { title }) };
  return downloadScenario(recordSession(session, session.draft.getState(), options));
}

export function downloadScenario({ text, scenario, ending, refused }: Recording): string {
  if (refused) return `It cannot be saved: ${formatParseError(refused)}`;
  downloadFile(createExportFileName(scenario.title, '.json'), 'application/json', text);
  return ending.stopped ? `Saved up to event ${ending.eventIndex}: ${ending.stopped}.` : 'Saved.';
}
