import type { PageSession } from '../../../services/pageSession.ts';
import { fetchText } from '../../../services/scenarios/bundledFiles.ts';
import { reportUntilLeft } from './reportUntilLeft.ts';

/** Opens a sample trace in which an acceptor breaks a promise. */
export async function openSampleTrace(page: PageSession): Promise<void> {
  try {
    const text = await fetchText('foreign/wrong.jsonl');
    await page.scenarios.openFiles([new File([text], 'Sample with a bug')]);
  } catch (error) {
    const reason = (error as Error).message;
    reportUntilLeft(page, { title: 'The sample could not be loaded', reason });
  }
}
