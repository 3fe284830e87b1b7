import type { ClusterEvent } from '#protocols/api/world';
import { joinPhrases, type PhraseOrString } from '#protocols/shared/phrase';
import { formatAddress } from '#simulator/address';
import { type Branch, createBranch } from '../../history/branch.ts';
import type { LessonPosition } from '../../history/slides.ts';
import { findStopToPlay, getStopsUntilRest } from '../../narration/stops/rest.ts';
import type { Fault, FirstMessage } from '../../scenario/course/puzzles.ts';
import type { Run, Snapshot } from '../../scenario/run.ts';
import { isPuzzle } from '../../scenario/runKinds.ts';
import type { CurrentBranchReader } from '../state/currentBranchReader.ts';
import { advanceTo } from './core/moves.ts';
import type { SessionCore } from './core/sessionCore.ts';
import type { PerformAction, UserActions } from './userActions.ts';

/**
 * Controls playback in a puzzle, where every change to the faults jumps straight to the resulting
 * end of the run instead of playing towards it.
 */
export interface PuzzlePlayer {
  /**
   * Goes to the point where the puzzle's run becomes idle, even if that is past a safety violation.
   * It does nothing outside a puzzle.
   */
  showResult(): void;
  /** Adds or removes a fault. The others are kept, even those that come after the cursor. */
  readonly perform: PerformAction;
  /** Replaces all faults, as one action that can be undone. */
  setFaults(faults: readonly Fault[], description: PhraseOrString): void;
}

/**
 * Creates the controls for playing a puzzle.
 * @param animate animates the messages between the given event and the cursor
 */
export function createPuzzlePlayer(
  core: SessionCore,
  actions: UserActions,
  animate: (from: number, origin: LessonPosition) => void,
): PuzzlePlayer {
  const { store, branch } = core;

  function showResult(): void {
    if (!isPuzzle(store.getState().scenario) || !core.beginMove()) return;
    playToRest(branch());
    core.publishMove();
    core.rest('REST');
  }

  function showResultOf(eventIndex: number): void {
    showResult();
    animate(eventIndex, store.getState().lesson);
  }

  return {
    showResult,
    perform(action, description, eventIndex = branch().eventIndex) {
      // A what-if keeps only the faults before the cursor.
      branch().seek(branch().length);
      const isPerformed = actions.perform(action, description, eventIndex);
      showResultOf(eventIndex);
      const isLastEvent = branch().length === eventIndex + 1;
      if (isPerformed && action?.type === 'crash' && isLastEvent) {
        const advice = 'Nothing happens after that. Click its line to crash it earlier.';
        core.showToast(joinPhrases([description, advice], ' '), true);
      }
      return isPerformed;
    },
    setFaults(faults, description) {
      const events = simulateFaults(branch().run, faults);
      const options = { events, leadUp: events.length, name: description };
      actions.applyAsBranch(actions.placeAt(0), options, description);
      showResultOf((branch().departures[0] ?? Infinity) - 1);
    },
  };
}

/**
 * The maximum number of events to simulate for a puzzle's result. The simulation must fit in one
 * frame, and a puzzle from a user's file may never become idle.
 */
const MAX_EVENTS = 1000;

function playToRest(branch: Branch): void {
  branch.seek(branch.length);
  let stop = findStopToPlay(branch);
  while (stop && stop.step.eventIndex <= MAX_EVENTS) {
    advanceTo(branch, stop.step.eventIndex);
    stop = findStopToPlay(branch);
  }
}

/**
 * Simulates a puzzle's run ahead until the cluster is idle, and returns the snapshot at that point.
 * Returns null if the run's recorded events already reach it. They usually do, unless the user added
 * a fault while the *Details* panel was open.
 */
export function findComingRest(record: CurrentBranchReader, length: number): Snapshot | null {
  if (length >= MAX_EVENTS) return null;
  let rest: Snapshot | null = null;
  for (const { step } of getStopsUntilRest({ ...record, eventIndex: length, length })) {
    if (step.eventIndex > MAX_EVENTS) break;
    rest = step.after;
  }
  return rest;
}

/**
 * Returns the events of a run in which these faults happen in this order, up to the point where it
 * becomes idle.
 */
function simulateFaults(run: Run, faults: readonly Fault[]): readonly ClusterEvent[] {
  const branch = createBranch(run);
  for (const fault of faults) {
    const wanted = 'drop' in fault ? fault.drop : fault.crashAfter;
    const { id, to } = playUntilDue(branch, wanted);
    if ('crashAfter' in fault) branch.forward();
    const at = branch.snapshot.world.now;
    branch.apply(
      'drop' in fault ? { type: 'drop', wire: id, at } : { type: 'crash', node: to, at },
    );
  }
  playToRest(branch);
  return Array.from({ length: branch.length }, (_, i) => branch.eventAt(i + 1) as ClusterEvent);
}

/**
 * The maximum number of events to play while looking for the message that a fault applies to. A
 * puzzle's faults all come within its first few rounds.
 */
const MAX_EVENTS_TO_FAULT = 200;

/** Plays the branch until just before the given message arrives, and returns that message. */
function playUntilDue(branch: Branch, { kind, from, to }: FirstMessage) {
  while (branch.eventIndex < MAX_EVENTS_TO_FAULT) {
    const next = branch.upcoming();
    const due = next?.type === 'deliver' ? branch.trace.messages[next.wire - 1] : undefined;
    const isWanted =
      due?.message.kind === kind &&
      formatAddress(due.from) === from &&
      formatAddress(due.to) === to;
    if (isWanted) return due;
    if (!branch.forward()) break;
  }
  throw new Error(`The run has no ${kind} from ${from} to ${to}.`);
}
