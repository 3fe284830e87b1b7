import { getBugQuestion } from '#engine/scenario/course/bugQuestions';
import type { CatalogueEntry } from '../scenarios/loadScenario.ts';

/**
 * Matches the test code at the start of a lab test's title, such as "T-K05" in "T-K05 Holes in the
 * log" or "D10" in "D10 Message count".
 */
const TEST_CODE = /^(?:T-[A-Z]|D)\d+ /;

/** Returns the text of a link from a lesson's recap slide to a related scenario. */
export function getRelatedLinkText({ id, title, breaks }: CatalogueEntry): string {
  if (breaks) return getBugQuestion(id.replace(/^bugs\/(?:multi-|pmmc-)?/, ''), title);
  return title.replace(TEST_CODE, 'Lab test: ');
}
