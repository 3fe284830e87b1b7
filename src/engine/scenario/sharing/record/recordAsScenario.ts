import { encodeScenario } from '../../format/encode.ts';
import {
  decodeScenario,
  type Scenario,
  type ScenarioPlayback,
  type Step,
} from '../../format/index.ts';
import { MAX_TITLE_LENGTH } from '../../format/limits.ts';
import type { Run } from '../../run.ts';
import { isAuthored, isPuzzle } from '../../runKinds.ts';
import { markAsContinuable } from '../../savedNetworkRun.ts';
import { type ReplayEnd, type ReplayedEvent, type RunPath, replayRunPath } from '../replay.ts';
import { createScriptWriter, type RecordedText } from './scriptWriter.ts';

export interface RecordingOptions {
  readonly title?: string;
  readonly summary?: string;
  /** Captions and questions to add to the recording, sorted by event index. */
  readonly narration?: readonly RecordedText[];
  /** Discard the scenario's own captions and questions, and use only `narration`. */
  readonly replacesNarration?: boolean;
  readonly playback?: ScenarioPlayback;
  /**
   * Whether a recording of the *Be the network* game should reopen as that game, provided that it
   * has no slides.
   */
  readonly keepsMode?: boolean;
  /**
   * The position and view in which the saved file should open. `speed` is used only if the scenario
   * has no playback speed of its own.
   */
  readonly moment?: {
    readonly eventIndex: number;
    readonly speed: number;
    readonly drawing?: Pick<NonNullable<ScenarioPlayback['openAt']>, 'picture' | 'axis' | 'hand'>;
  };
}

/** A run saved as a standalone scenario. */
export interface Recording {
  readonly scenario: Scenario;
  /** The file's text. It decodes to `scenario` unless `refused` gives an error. */
  readonly text: string;
  /** How many events were recorded and, if the recording ended early, the reason. */
  readonly ending: ReplayEnd;
  readonly refused: { readonly pointer: string; readonly reason: string } | null;
}

/**
 * Records a run, including user actions, as a script of timed steps. Playing it, strictly or
 * leniently, reproduces the run event by event. Captions keep their positions; waits and
 * expectations are omitted. If an event cannot be expressed as a step, the recording ends there
 * with a reason.
 */
export function* recordAsScenario(
  run: Run,
  path: RunPath,
  options: RecordingOptions = {},
): Generator<ReplayedEvent, Recording, void> {
  const writer = createScriptWriter(run, options.narration ?? [], options.replacesNarration);
  const played = replayRunPath(run, path);
  const { challenge: _challenge, ...withoutChallenge } = run.scenario;
  let isPastScript = false;
  for (;;) {
    const { done, value } = played.next();
    if (done) {
      // An exercise starts where its script ends, so only a recording of exactly that keeps it.
      const isScript =
        !isPastScript && path.deviations.length === 0 && run.isFinished(value.snapshot);
      // A recording may gain slides, which a puzzle cannot have.
      const keepsChallenge = isScript && !isPuzzle(run.scenario);
      return finished(
        keepsChallenge ? run.scenario : withoutChallenge,
        writer.end(value),
        value,
        options,
      );
    }
    isPastScript = run.isFinished(value.before);
    const stopped = writer.note(value);
    if (stopped !== null) {
      const ending = { eventIndex: value.eventIndex, snapshot: value.before, stopped };
      return finished(withoutChallenge, writer.end(ending), ending, options);
    }
    yield value;
  }
}

/**
 * Saves the scenario as its author wrote it, rather than as it was played. The result keeps the
 * script's waits and expectations, and the steps that have not been played yet.
 */
export const recordAsWritten = ({ scenario, initial }: Run, title = scenario.title): Recording =>
  encode({ ...scenario, title }, { eventIndex: 0, snapshot: initial, stopped: null });

function finished(
  { title, summary, ...rest }: Scenario,
  script: readonly Step[],
  ending: ReplayEnd,
  options: RecordingOptions,
): Recording {
  const recordedSummary = options.summary ?? summary;
  const playback = options.playback ?? rest.playback;
  const scripted: Scenario = {
    ...rest,
    title: options.title ?? `${title} (recorded)`.slice(0, MAX_TITLE_LENGTH),
    ...(recordedSummary === undefined ? {} : { summary: recordedSummary }),
    ...(playback && { playback }),
    script,
    origin: script.map((_, i) => `/script/${i}`),
  };
  const scenario = options.keepsMode ? markAsContinuable(scripted) : scripted;
  return encode(withMoment(scenario, ending.eventIndex, options.moment), ending);
}

/**
 * Sets the scenario's `playback.openAt` so that the saved file opens at `moment`. It leaves the key
 * out if the file would open at that position and in that view anyway, or if the scenario has
 * slides or a challenge.
 */
function withMoment(
  scenario: Scenario,
  length: number,
  moment: RecordingOptions['moment'],
): Scenario {
  const base = scenario.playback ?? (moment && { speed: moment.speed });
  if (!base) return scenario;
  const { openAt: _ofEarlierFile, ...playback } = base;
  const usual = scenario.playback?.continueByHand ? length : 0;
  const event = Math.min(moment?.eventIndex ?? usual, length);
  const isUsual = event === usual && Object.keys(moment?.drawing ?? {}).length === 0;
  if (isUsual || isAuthored(scenario))
    return { ...scenario, ...(scenario.playback && { playback }) };
  return {
    ...scenario,
    playback: { ...playback, openAt: { event, of: length, ...moment?.drawing } },
  };
}

function encode(scenario: Scenario, ending: ReplayEnd): Recording {
  const text = encodeScenario(scenario);
  const read = decodeScenario(text);
  const refused = read.ok ? null : { pointer: read.pointer, reason: read.reason };
  return { scenario, text, ending, refused };
}
