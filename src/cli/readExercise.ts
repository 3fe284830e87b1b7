import * as v from 'valibot';
import { createExercise, type Exercise } from '#engine/scenario/exercise/exercise';
import { findSetupFlaw } from '#engine/scenario/exercise/findExerciseFlaw';
import { findRunLinks } from '#engine/scenario/exercise/findRunLinks';
import type { Scenario } from '#engine/scenario/format/index';
import { formatParseError } from '#engine/scenario/format/parseError';
import { createRun } from '#engine/scenario/run';
import { isPuzzle } from '#engine/scenario/runKinds';
import { decodeRunLink } from '#engine/scenario/sharing/link/codec';
import { resolveLinkScenario } from '#engine/scenario/sharing/link/sharedRun';
import { readScenarioFile } from './readScenarioFile.ts';
import { readText } from './readText.ts';
import { isLink } from './submissions/findSubmissions.ts';

const EXPECTED = 'the first argument must be the exercise or its homework link';
const IS_PUZZLE =
  'this is a puzzle, and only exercises can be graded: it has "checklist" instead of "goal"';

/**
 * Returns the exercise, or an error message.
 * @param argument a scenario file, a homework link, or a text file with that link
 */
export function readExercise(argument: string): Exercise | string {
  if (isLink(argument)) return readHomeworkLink(argument);
  const scenario = readScenarioFile(argument);
  if (typeof scenario !== 'string') return toExercise(scenario);
  const read = readText(argument);
  const hasLink = read.ok && !/^\s*\{/.test(read.text) && read.text.includes('run=');
  return hasLink ? readHomeworkLink(read.text) : scenario;
}

function toExercise(scenario: Scenario): Exercise | string {
  if (isPuzzle(scenario)) return IS_PUZZLE;
  const exercise = createExercise(createRun(scenario));
  if (!exercise) return `missing "challenge": ${EXPECTED}`;
  const flaw = findSetupFlaw(exercise);
  return flaw ? formatParseError(flaw) : exercise;
}

function readHomeworkLink(text: string): Exercise | string {
  const { intact, damaged } = findRunLinks(text, 2);
  if (intact.length > 1) return `found several links: ${EXPECTED}`;
  const link = intact[0] ?? damaged;
  if (link === undefined) return `this link contains no exercise: ${EXPECTED}`;
  const decoded = decodeRunLink(link, v.unknown());
  if (!decoded.ok) return formatParseError(decoded);
  const { source, path } = decoded.link;
  if ('id' in source) return `this link only names "${source.id}": ${EXPECTED}`;
  const resolved = resolveLinkScenario(decoded.link, null);
  if (!resolved.ok) return formatParseError(resolved);
  const exercise = toExercise(resolved.scenario);
  // A student's link is refused here. It may have a different goal, so it must not define the
  // exercise.
  const isAttempt = typeof exercise !== 'string' && path.length > exercise.setup.length;
  return isAttempt ? `this link is an attempt: ${EXPECTED}` : exercise;
}
