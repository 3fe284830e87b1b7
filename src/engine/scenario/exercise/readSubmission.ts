import * as v from 'valibot';
import type { ClusterEvent } from '#protocols/api/world';
import { type ClusterSettings, decodeScenario, type Scenario } from '../format/index.ts';
import { formatParseError } from '../format/parseError.ts';
import { createRun, findScenarioError } from '../run.ts';
import { digestScenario, shortenDigest } from '../sharing/digests.ts';
import { decodeRunLink } from '../sharing/link/codec.ts';
import { matchesSharedSnapshot, resolveLinkScenario } from '../sharing/link/sharedRun.ts';
import { replayRunPath } from '../sharing/replay.ts';
import { MAX_EXERCISE_EVENTS, playScript } from './exercise.ts';

/**
 * The settings and events of a run that a student submitted, from the run's beginning. Grading
 * ignores everything else in the submission.
 */
export interface SubmittedRun {
  readonly form: 'link' | 'file';
  /** The title of the exercise that the submission claims to be for. */
  readonly title: string;
  readonly cluster: ClusterSettings;
  readonly events: readonly ClusterEvent[];
}

export interface RefusedSubmission {
  readonly verdict: 'not solved' | 'invalid';
  readonly message: string;
}

export const invalid = (message: string): RefusedSubmission => ({ verdict: 'invalid', message });

const TOO_LONG = invalid(`expected a run of at most ${MAX_EXERCISE_EVENTS} events`);

export function readRecording(text: string): SubmittedRun | RefusedSubmission {
  const decoded = decodeScenario(text);
  if (!decoded.ok) return invalid(formatParseError(decoded));
  const { challenge: _challenge, ...scenario } = decoded.scenario;
  const error = findScenarioError(scenario);
  if (error) return invalid(formatParseError(error));
  // Run leniently, as the web page does, so that the submission's own `expect` steps cannot affect
  // the grade.
  const run = createRun(scenario, { lenient: true });
  const { events, end } = playScript(run);
  const isCutOff = !run.isFinished(end) && events.length === MAX_EXERCISE_EVENTS;
  const title = scenario.title.replace(/( \(recorded\))+$/, '');
  return isCutOff ? TOO_LONG : { form: 'file', title, cluster: scenario.cluster, events };
}

/**
 * Decodes and replays a link that a student submitted. Returns its events, or the reason why it is
 * refused.
 * @param text the value of the link's `run=` parameter
 * @param original the instructor's scenario, which is used if the link has only a scenario id
 */
export function readLink(text: string, original: Scenario): SubmittedRun | RefusedSubmission {
  const decoded = decodeRunLink(text, v.unknown());
  if (!decoded.ok) return invalid(formatParseError(decoded));
  const { source, path, cursor } = decoded.link;
  const resolved = resolveLinkScenario(decoded.link, original);
  // A reworded exercise has another digest. Its links still count if they replay to the same state.
  const otherExercise: RefusedSubmission | null =
    'id' in source && source.digest !== shortenDigest(digestScenario(original))
      ? {
          verdict: 'not solved',
          message: `the link is for "${source.id}", which differs from this exercise`,
        }
      : null;
  if (!resolved.ok) return otherExercise ?? invalid(formatParseError(resolved));
  if (path.length > MAX_EXERCISE_EVENTS) return otherExercise ?? TOO_LONG;
  const run = createRun(resolved.scenario, { lenient: true });
  const replay = replayRunPath(run, path);
  const { title, cluster } = resolved.scenario;
  const events: ClusterEvent[] = [];
  let isSameRun =
    !otherExercise || (cursor === 0 && matchesSharedSnapshot(decoded.link, run.initial));
  for (;;) {
    const { done, value } = replay.next();
    if (!done) {
      events.push(value.event);
      isSameRun ||= events.length === cursor && matchesSharedSnapshot(decoded.link, value.after);
    } else if (otherExercise && !isSameRun) return otherExercise;
    else if (value.stopped === null) return { form: 'link', title, cluster, events };
    else return invalid(`event ${value.eventIndex + 1} cannot be replayed: ${value.stopped}`);
  }
}
