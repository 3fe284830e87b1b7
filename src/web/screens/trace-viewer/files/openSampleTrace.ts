import type { PageSession } from '../../../services/pageSession.ts';
import { fetchText } from '../../../services/scenarios/bundledFiles.ts';

/** Opens a sample trace in which an acceptor breaks a promise. */
export async function openSampleTrace({ scenarios, notices }: PageSession): Promise<void> {
  try {
    const text = await fetchText('foreign/wrong.jsonl');
    await scenarios.openFiles([new File([text], 'Sample with a bug')]);
  } catch (error) {
    const reason = (error as Error).message;
    notices.report({ title: 'The sample could not be loaded', reason });
  }
}
