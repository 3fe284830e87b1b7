import { readFileSync } from 'node:fs';
import { COURSE_LESSONS } from '#engine/scenario/course/course';
import { UNLISTED_IDS } from '#engine/scenario/course/unlisted';
import { decodeScenario, type Scenario } from '#engine/scenario/format/index';

// The lists of scenarios that the sweeping tests cover. They are derived from the course and the
// index, so a new scenario is included automatically.

const read = (name: string) => readFileSync(`public/scenarios/${name}.json`, 'utf8');

export function loadBundled(id: string): Scenario {
  const decoded = decodeScenario(read(id));
  if (!decoded.ok) throw new Error(`${id} ${decoded.pointer}: ${decoded.reason}`);
  return decoded.scenario;
}

export const COURSE_IDS: readonly string[] = COURSE_LESSONS.flatMap(({ scenarios }) => scenarios);

/**
 * The ids of the scenario library's lessons, which are stepped through as slides and are not part
 * of the course. The library's other scenarios are for the sandbox.
 */
export const LIBRARY_LESSON_IDS: readonly string[] = JSON.parse(read('index'))
  .scenarios.map(({ id }) => id)
  .filter((id) => !UNLISTED_IDS.has(id) && !COURSE_IDS.includes(id))
  .filter((id) => JSON.parse(read(id)).playback?.step === 'beats');

export const LESSON_IDS: readonly string[] = [...COURSE_IDS, ...LIBRARY_LESSON_IDS];
