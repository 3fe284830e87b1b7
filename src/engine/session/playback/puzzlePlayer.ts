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

/** In a puzzle, every change of the faults shows its result at once, instead of playing towards it. */
export interface PuzzlePlayer {
  /** Goes to where the run rests, also past a violation. It does nothing outside a puzzle. */
  showResult(): void;
  /** Adds or removes a fault. The others are kept, even those that come after the cursor. */
  readonly perform: PerformAction;
  /** Replaces all faults, as one action that can be undone. */
  setFaults(faults: readonly Fault[], description: PhraseOrString): void;
}

/** @param animate moves the messages that follow an event, up to the cursor */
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

/** A result is simulated within one frame, and the run of a user's file may never rest. */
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
 * Where a puzzle's branch will rest; null if it has got there. It may end earlier after a fault that
 * was made with Details open.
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

/** The events of a run with these faults, in this order, up to its rest. */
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

/** A puzzle's faults all come within its first few rounds. */
const MAX_EVENTS_TO_FAULT = 200;

/** Stops just before the message arrives, and returns it. */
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
