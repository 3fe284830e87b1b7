import { readFileSync } from 'node:fs';
import { COURSE_LESSONS } from '#engine/scenario/course/course';
import { UNLISTED_IDS } from '#engine/scenario/course/unlisted';
import { decodeScenario, type Scenario } from '#engine/scenario/format/index';

// The scenarios that sweeps cover. A new scenario joins them, and a retired one leaves, by itself.

const read = (name: string) => readFileSync(`public/scenarios/${name}.json`, 'utf8');

export function loadBundled(id: string): Scenario {
  const decoded = decodeScenario(read(id));
  if (!decoded.ok) throw new Error(`${id} ${decoded.pointer}: ${decoded.reason}`);
  return decoded.scenario;
}

export const COURSE_IDS: readonly string[] = COURSE_LESSONS.flatMap(({ scenarios }) => scenarios);

/** The library's scenarios that are stepped by slides. The others are for the sandbox. */
export const LIBRARY_LESSON_IDS: readonly string[] = JSON.parse(read('index'))
  .scenarios.map(({ id }) => id)
  .filter((id) => !UNLISTED_IDS.has(id) && !COURSE_IDS.includes(id))
  .filter((id) => JSON.parse(read(id)).playback?.step === 'beats');

export const LESSON_IDS: readonly string[] = [...COURSE_IDS, ...LIBRARY_LESSON_IDS];
