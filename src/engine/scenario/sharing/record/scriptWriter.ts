import { isJsonEqual } from '#lib/json';
import type { ClusterEvent } from '#protocols/api/world';
import { getClusterKernel } from '#protocols/registry/kernels';
import { type Micros, microsToMs } from '#simulator/time';
import type { Scenario, Step, StepArgs } from '../../format/index.ts';
import type { Run, Snapshot } from '../../run.ts';
import { getStepAction } from '../../stepEvents.ts';
import type { ReplayEnd, ReplayedEvent } from '../replay.ts';
import { eventToStep } from './eventToStep.ts';

/**
 * The position of a caption or question in a recorded run: at the snapshot after `eventIndex`
 * events.
 */
interface RecordedPosition {
  readonly eventIndex: number;
  /**
   * Orders this text among the scenario's own captions and questions at the same snapshot. It is
   * compared with their step indexes. By default, the text comes last.
   */
  readonly order?: number;
}

export type RecordedCaption = Omit<StepArgs['say'], 'expect'> & RecordedPosition;
export type RecordedQuestion = StepArgs['ask'] & RecordedPosition;
export type RecordedText = RecordedCaption | RecordedQuestion;

/**
 * A caption, question or note, with the key that orders it among the others at the same snapshot.
 */
interface OrderedStep {
  readonly order: number;
  readonly step: Step;
}

/** Builds a script of timed actions and captions while a run is replayed. */
export interface ScriptWriter {
  /** Records an event. Returns an error message if no script step can express it. */
  note(played: ReplayedEvent): string | null;
  /** Returns the finished script. */
  end(ending: ReplayEnd): readonly Step[];
}

/**
 * Creates a writer that builds a script from the events of a replayed run.
 * @param narration captions and questions to insert, sorted by event index
 * @param replacesNarration whether to omit the scenario's own captions and questions
 */
export function createScriptWriter(
  { scenario, sameEvent, initial }: Run,
  narration: readonly RecordedText[],
  replacesNarration = false,
): ScriptWriter {
  const keptVerbs: typeof TEXT_VERBS = replacesNarration ? ['note'] : TEXT_VERBS;
  const kernel = getClusterKernel(scenario.cluster);
  const steps: Step[] = [];
  /** The number of events covered by the script so far. */
  let written = 0;
  let narrated = 0;
  let previous: ReplayedEvent | null = null;
  /** The scenario's own captions at the current snapshot, which have not been written yet. */
  let pendingCaptions = captionsBetween(scenario, 0, initial.cue.step, keptVerbs);

  /**
   * Makes the script being written reach the snapshot after `eventIndex` events. If waiting until
   * `now` gets there, it returns that time for the next step's `at`. Otherwise it writes a `run`
   * step that counts events, and returns null.
   * @param step the next step, if it is an action
   */
  function advanceTo(eventIndex: number, now: Micros, step?: Step): { at: number } | null {
    if (written === eventIndex) return null;
    const waits = previous !== null && waitEndsAfterEvent(previous, now, step);
    if (!waits) steps.push({ verb: 'run', arg: { events: eventIndex - written } });
    written = eventIndex;
    return waits ? { at: microsToMs(now) } : null;
  }

  function writeCaptions(eventIndex: number, { world }: Snapshot): void {
    const captions = pendingCaptions;
    pendingCaptions = [];
    for (
      let next = narration[narrated];
      next && next.eventIndex <= eventIndex;
      next = narration[narrated]
    ) {
      const { eventIndex: _depth, order = LAST, ...arg } = next;
      captions.push({
        order,
        step: 'question' in arg ? { verb: 'ask', arg } : { verb: 'say', arg },
      });
      narrated++;
    }
    captions.sort((a, b) => a.order - b.order);
    for (const { step } of captions)
      steps.push({ verb: step.verb, arg: step.arg, ...advanceTo(eventIndex, world.now) } as Step);
  }

  /**
   * Makes the script being written reach the snapshot after `eventIndex` events, by adding a
   * separate step that only waits.
   */
  function stopAt(eventIndex: number, now: Micros): void {
    const time = advanceTo(eventIndex, now);
    if (time) steps.push({ ...WAIT, ...time });
  }

  /**
   * Writes an event as a timed script step. Returns an error message if no step can express it.
   * @param own the event that the simulation would have produced by itself
   */
  function write(played: ReplayedEvent, own: ClusterEvent | null): string | null {
    const { eventIndex, before, event } = played;
    const { now } = before.world;
    if (event.type === 'wait' && event.at === now) return 'a script cannot wait for zero time';
    const step = event.type === 'wait' ? WAIT : eventToStep(event, before.world);
    if (typeof step === 'string') return step;
    const first = event.at > now && own !== null && own.at <= event.at;
    if (first) stopAt(eventIndex, now);
    else if (event.at === now) advanceTo(eventIndex, now, step);
    steps.push({ ...step, at: microsToMs(event.at), ...(first && { first }) });
    written = eventIndex + 1;
    return null;
  }

  return {
    note(played) {
      const { eventIndex, before, event, after } = played;
      writeCaptions(eventIndex, before);
      const own = kernel.next(before.world);
      const isOwn = own !== null && sameEvent(own, event);
      const error = isOwn ? null : write(played, own);
      if (error !== null) return error;
      previous = played;
      pendingCaptions = captionsBetween(scenario, before.cue.step, after.cue.step, keptVerbs);
      return null;
    },
    end({ eventIndex, snapshot }) {
      writeCaptions(eventIndex, snapshot);
      stopAt(eventIndex, snapshot.world.now);
      return steps;
    },
  };
}

/** A step that does nothing. With an `at` added, it advances the clock to that time. */
const WAIT: Step = { verb: 'run', arg: { ms: 0 } };

/**
 * Whether a script that waits until `now` would resume just after the given event, rather than
 * before it.
 */
function waitEndsAfterEvent({ before, event }: ReplayedEvent, now: Micros, step?: Step): boolean {
  if (before.world.now === now) return false;
  // An identical automatic event would be mistaken for the script's action.
  const action = step && getStepAction(step, { ...before.world, now });
  return !(action && 'event' in action && isJsonEqual(action.event, event));
}

/**
 * Returns the scenario's captions, questions and notes between two script positions. Their `expect`
 * conditions are removed, because those need not hold in the recorded run.
 */
function captionsBetween(
  { script }: Scenario,
  from: number,
  to: number,
  keptVerbs: readonly Step['verb'][],
): OrderedStep[] {
  return script
    .slice(from, to)
    .map((step, i) => ({ order: from + i, step: withoutClaim(step) }))
    .filter(({ step }) => keptVerbs.includes(step.verb));
}

function withoutClaim(step: Step): Step {
  if (step.verb !== 'say') return step;
  const { expect: _claim, ...arg } = step.arg;
  return { ...step, arg };
}

const TEXT_VERBS: readonly Step['verb'][] = ['say', 'ask', 'note'];

const LAST = Number.MAX_SAFE_INTEGER;
