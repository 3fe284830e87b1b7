import { binarySearchFirst } from '../../lib/binarySearch';
import type { PhraseOrString } from '../../paxos/phrase';
import type { Snapshot } from '../../scenario/run';
import { msToMicros } from '../../sim/time';
import type { TracedRequest } from '../indexes/runTrace';
import type { RequestedStop } from '../lesson/slides';
import { simulateFirstElection } from '../sandbox/firstElection';
import type { SessionCore } from '../sessionCore';
import { createAutoplayPacer } from './autoplayPacer';
import { runInFrameChunks, startTimeBudget } from './chunkedWork';
import { createGoalRunner, describeBreakpointHit } from './goalRunner';
import { createPlaybackLoop } from './playbackLoop';
import { getRunLimitWarning } from './runLimits';
import { type Breakpoint, isSameBreakpoint, type RunGoal } from './stopConditions';
import type { Stop } from './stops';
import {
  findNextStop,
  findPreviousStop,
  getStops,
  isCollectionStop,
  resumeMilestones,
} from './stops';
import { findLastChange, findNextChange } from './visibleChanges';

export interface PlaybackControls {
  play(): void;
  /** Plays until the cluster is idle, skipping waits. The user's next action resumes it. */
  autoplay(): void;
  /** Autoplays, also through the garbage collection or the futile retries that a run rests before. False if nothing would change. */
  playOn(): boolean;
  /** The user's next action will play by itself, unless they have paused or stepped. */
  awaitAction(): void;
  /** How long autoplay at the sandbox's speed leaves to read each milestone; 0 for no time. */
  setLingering(ms: number): void;
  /** The pointer has moved among the messages, so autoplay slows down for a moment. */
  noteAiming(): void;
  pause(): void;
  step(): void;
  stepBack(): void;
  /** Like `step` and `stepBack`, but skips the events that change nothing visible. */
  stepToChange(): void;
  stepBackToChange(): void;
  /** Go to the nearest stop, and show its caption. `nextPhase` returns false if there is none. */
  nextPhase(): boolean;
  previousPhase(): void;
  /** Captions the event at the cursor with its milestone, if it has one. */
  showMilestone(): void;
  /** Goes to where a request has its answer or, without one, comes to rest. */
  goToOutcome(request: TracedRequest): void;
  goToStart(): void;
  /** Goes to the end of the script and then calls `arrived`. */
  goToEnd(arrived?: () => void): void;
  /** Goes to the end, and on to the result of the user's requests if they can finish. */
  finish(): void;
  /** Advances a run that has just been created to where it has a leader, if its protocol has one. */
  electFirstLeader(): void;
  seek(eventIndex: number): void;
  /** Virtual seconds per real second. */
  setSpeed(speed: number): void;
  /**
   * Runs until the goal is reached, and reports what happened or that it did not. `pause` cancels.
   */
  runUntil(goal: RunGoal): void;
  /** Jumps to an event or a time, simulating up to it if necessary. */
  jumpTo(goal: Extract<RunGoal, { event: number } | { time: number }>): void;
  addBreakpoint(breakpoint: Breakpoint): void;
  removeBreakpoint(breakpoint: Breakpoint): void;
}

/** Limits a run towards a condition that may never hold. */
const MAX_EVENTS_UNTIL = 20_000;
export const NOTHING_WILL_CHANGE = 'Nothing else will change until you do something.';

export function createPlayback(core: SessionCore): PlaybackControls {
  const { store, branch, moveCursor, pause, violated } = core;

  const pacer = createAutoplayPacer(branch, store.getState);
  const isAutoplaying = () => store.getState().autoplay === 'playing';

  const player = createPlaybackLoop({
    frames: core.frames,
    clock: core.clock,
    branch,
    getTarget(now, elapsedMs) {
      const { speed, form } = store.getState();
      if (!isAutoplaying()) return now + msToMicros(elapsedMs * speed);
      // A proposal is meant for the state that the user saw when opening its form.
      return form?.kind === 'start' ? null : pacer.getTarget(now, elapsedMs);
    },
    onEvent: () => isAutoplaying() && pacer.noteEvent(),
    onFrameEnd() {
      if (isAutoplaying() && pacer.isOver()) core.rest('waiting');
    },
    isPlaying: () => store.getState().playing && store.getState().goal === null,
    stopsAtViolations: () => !(isAutoplaying() && pacer.isNarrating()),
    onMoved: () => core.show(undefined, (isAutoplaying() && pacer.getMilestone()) || 'event'),
    onViolation: violated,
    getStopReason: () =>
      describeBreakpointHit(branch(), store.getState().breakpoints) ??
      getRunLimitWarning(branch(), core.isMemoryTight),
    onStopped: stopped,
  });

  const runner = createGoalRunner({
    frames: core.frames,
    max: MAX_EVENTS_UNTIL,
    isMemoryTight: core.isMemoryTight,
    branch,
    breakpoints: () => store.getState().breakpoints,
    goal: () => store.getState().goal,
    onMoved: () => core.publishMove(),
    onEnd: stopped,
  });

  function stopped(message: PhraseOrString): void {
    pause();
    core.publishMove();
    if (message) core.showToast(message);
    if (justViolated()) violated();
  }

  /** Whether the event at the cursor violated a property. */
  function justViolated(): boolean {
    const { snapshot, eventIndex, snapshotAt } = branch();
    const { length } = snapshot.violations;
    return length > (snapshotAt(eventIndex - 1)?.violations.length ?? length);
  }

  function step(): void {
    const { length } = branch().snapshot.violations;
    moveCursor(() => branch().forward() || core.showToast(describeIdleRun(branch().snapshot)));
    if (branch().snapshot.violations.length > length) violated();
  }

  function stepToChange(): void {
    const change = findNextChange(branch());
    if (!change) {
      pause();
      core.showToast(NOTHING_WILL_CHANGE);
      return;
    }
    moveCursor(() => {
      while (branch().eventIndex < change.eventIndex) if (!branch().forward()) break;
    });
    if (justViolated()) violated();
  }

  function goToStop(stop: Stop | null): void {
    const eventIndex = stop?.step.eventIndex ?? 0;
    pause();
    branch().seek(eventIndex);
    while (branch().eventIndex < eventIndex) if (!branch().forward()) break;
    core.clock.set(branch().snapshot.world.now);
    core.show(undefined, stop ? (stop.milestone ?? 'outcome') : 'event');
  }

  function nextPhase(): boolean {
    const stop = findNextStop(branch());
    if (stop) goToStop(stop);
    else {
      pause();
      core.showToast(NOTHING_WILL_CHANGE);
    }
    if (stop && justViolated()) violated();
    return stop !== null;
  }

  function goToOutcome({ eventIndex, call }: TracedRequest): void {
    const { eventAt, stepsAfter, isScriptOver, length } = branch();
    const wasWaiting = !core.isPaused();
    let found: Stop | null = null;
    for (const stop of getStops({ eventIndex, eventAt, stepsAfter, isScriptOver, length })) {
      if (stop.step.eventIndex < eventIndex) continue;
      found = stop;
      const { clerks } = stop.step.after.world;
      const isOpen = call
        ? clerks.some(
            ({ address, state }) =>
              address === call.clerk && state?.context.operation?.id === call.id,
          )
        : stop.milestone !== null;
      if (!isOpen) break;
    }
    if (found) goToStop(found);
    if (wasWaiting) core.rest('waiting');
  }

  /** Replays from the nearest cached snapshot, one chunk per frame. */
  function seek(eventIndex: number): void {
    const shown = branch();
    pause();
    runInFrameChunks(core, {
      label: `Going to event ${eventIndex}`,
      last: null,
      event: () => shown.eventIndex,
      step: () => shown.prepareSeek(eventIndex, startTimeBudget(core.frames)),
      onEnd: (completed) =>
        completed && branch() === shown && moveCursor(() => shown.seek(eventIndex)),
    });
  }

  function runUntil(goal: RunGoal): void {
    store.setState({ playing: true, autoplay: null, goal, work: null });
    runner.run(goal);
  }

  function jumpTo(goal: Extract<RunGoal, { event: number } | { time: number }>): void {
    const { length } = branch();
    const eventIndex =
      'event' in goal
        ? Math.min(goal.event, length)
        : binarySearchFirst(length, (i) => (branch().eventAt(i + 1)?.at ?? 0) > goal.time);
    seek(eventIndex);
    const isThere = 'event' in goal ? eventIndex === goal.event : eventIndex < length;
    if (!isThere) runUntil(goal);
  }

  function startAutoplay(): void {
    const captionTopic = pacer.getMilestone() ?? store.getState().captionTopic;
    store.setState({ playing: true, autoplay: 'playing', captionTopic, goal: null, work: null });
    player.start();
  }

  /** @param wasAutoplaying whether the user's next action should play by itself */
  function goToResult(wasAutoplaying: boolean): void {
    // A scenario that the user has not touched ends with its script.
    if (branch().departures.length === 0) return;
    const stops = getStops(branch());
    let target = 0;
    playUntilReached(core, {
      label: 'Going to the end',
      isReached() {
        while (target <= branch().eventIndex) {
          const { done, value } = stops.next();
          if (done) return true;
          if (!isCollectionStop(value)) target = value.step.eventIndex;
        }
        return false;
      },
      arrived: (reason) => reason === null || core.showToast(reason),
      onShown: () => core.rest(wasAutoplaying ? 'waiting' : null),
    });
  }

  return {
    play() {
      store.setState({ playing: true, autoplay: null, goal: null, work: null });
      player.start();
    },
    autoplay() {
      pacer.reset();
      startAutoplay();
    },
    playOn() {
      pacer.reset(findNextStop(branch(), true) === null);
      if (pacer.isIdle()) return false;
      startAutoplay();
      return true;
    },
    awaitAction() {
      if (!core.isPaused() && !store.getState().playing) store.setState({ autoplay: 'waiting' });
    },
    setLingering: pacer.setLingering,
    noteAiming: pacer.noteAiming,
    pause,
    step,
    stepBack: () => moveCursor(() => branch().seek(branch().eventIndex - 1)),
    stepToChange,
    stepBackToChange: () =>
      moveCursor(() => branch().seek(findLastChange(branch(), branch().eventIndex - 1))),
    nextPhase,
    previousPhase: () => goToStop(findPreviousStop(branch())),
    showMilestone() {
      const { current } = resumeMilestones(branch());
      if (current && store.getState().captionTopic === 'event') core.show(undefined, current);
    },
    goToOutcome,
    goToStart: () => moveCursor(() => branch().seek(0)),
    goToEnd: (arrived) => playToEnd(core, arrived),
    finish() {
      const wasAutoplaying = store.getState().autoplay !== null;
      playToEnd(core, () => goToResult(wasAutoplaying));
    },
    electFirstLeader() {
      for (const event of simulateFirstElection(branch().run)) branch().apply(event);
      core.clock.set(branch().snapshot.world.now);
      core.show(undefined, 'newRun');
    },
    seek,
    setSpeed: (speed) => store.setState({ speed }),
    runUntil,
    jumpTo,
    addBreakpoint(breakpoint) {
      const { breakpoints } = store.getState();
      if (breakpoints.some((other) => isSameBreakpoint(other, breakpoint))) return;
      store.setState({ breakpoints: [...breakpoints, breakpoint] });
    },
    removeBreakpoint: (breakpoint) =>
      store.setState(({ breakpoints }) => ({
        breakpoints: breakpoints.filter((other) => !isSameBreakpoint(other, breakpoint)),
      })),
  };
}

function describeIdleRun({ world }: Snapshot): string {
  return world.delivery === 'manual'
    ? 'From here on nothing happens by itself: deliver a message, or let a server’s timer fire.'
    : 'Nothing is left to happen by itself.';
}

interface PlayTarget {
  /** Progress label, such as "Going to the end". */
  readonly label: string;
  isReached(): boolean;
  /**
   * Called before the result is shown. `reason` says why the target could not be reached, or is
   * null.
   */
  arrived(reason: string | null): void;
  /** The requested lesson stop. */
  readonly stop?: RequestedStop | undefined;
  readonly onShown?: (() => void) | undefined;
}

/** Extends the branch, one chunk per frame, until the target is reached. */
export function playUntilReached(
  core: SessionCore,
  { label, isReached, arrived, stop, onShown }: PlayTarget,
): void {
  const shown = core.branch();
  let reason: string | null = null;
  core.pause();
  if (!isReached()) shown.seek(shown.length);
  runInFrameChunks(core, {
    label,
    last: null,
    event: () => shown.eventIndex,
    step() {
      if (isReached()) return true;
      if (shown.forward())
        reason = isReached() ? null : getRunLimitWarning(shown, core.isMemoryTight);
      else reason = describeIdleRun(shown.snapshot);
      return reason !== null;
    },
    onEnd(completed) {
      if (core.branch() !== shown) return;
      if (completed) arrived(reason);
      core.publishMove(completed ? stop : undefined);
      if (completed) onShown?.();
    },
  });
}

export function playToEnd(core: SessionCore, drawn?: () => void, stop?: RequestedStop): void {
  playUntilReached(core, {
    label: 'Going to the end',
    isReached() {
      const { eventIndex, length, snapshot, isScriptOver } = core.branch();
      return eventIndex === length && isScriptOver(eventIndex, snapshot);
    },
    arrived: (reason) => reason === null || core.showToast(reason),
    stop,
    onShown: drawn,
  });
}
