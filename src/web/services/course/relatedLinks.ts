import { getBugQuestion } from '#engine/scenario/course/bugQuestions';
import type { CatalogueEntry } from '../scenarios/loadScenario.ts';

/** As in "T-K05 Holes in the log" and "D10 Message count". */
const TEST_CODE = /^(?:T-[A-Z]|D)\d+ /;

/** The text of a recap's link to a scenario. */
export function getRelatedLinkText({ id, title, breaks }: CatalogueEntry): string {
  if (breaks) return getBugQuestion(id.replace(/^bugs\/(?:multi-|pmmc-)?/, ''), title);
  return title.replace(TEST_CODE, 'Lab test: ');
}
