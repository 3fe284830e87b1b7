import { listNamedValues, renderPhrase } from '#protocols/shared/phrase';
import { NO_OP } from '#protocols/shared/value';
import type { SnapshotId } from '#simulator/snapshotTree';
import type { Action } from '../../history/externalEvents.ts';
import { findFirstUserAction, type LessonStop } from '../../history/slides.ts';
import { findLastChange, findNextChange } from '../../history/visibleChanges.ts';
import { createWhatIf, listUserActions } from '../../history/whatIf.ts';
import { describeLeftBehind } from '../../narration/sentences/describeActions.ts';
import { describeMilestone } from '../../narration/sentences/describeMilestone.ts';
import {
  describeEarlierVotes,
  describeWhatIfEvent,
} from '../../narration/sentences/describeWhatIf.ts';
import { describeWhatIfEnd } from '../../narration/sentences/describeWhatIfEnd.ts';
import { hasPart } from '../../narration/stops/milestones.ts';
import type { Stop } from '../../narration/stops/stops.ts';
import { isBeforePaxos } from '../../scenario/course/isBeforePaxos.ts';
import type { Run, Snapshot } from '../../scenario/run.ts';
import { advanceTo, goToStop } from '../playback/core/moves.ts';
import type { SessionCore } from '../playback/core/sessionCore.ts';
import type { PerformAction } from '../playback/userActions.ts';
import { omitKeptFaults } from './keptFaults.ts';
import { returnToScript } from './lessonNavigation.ts';
import { hidesCalls, resolveSlideOptions } from './slideOptions.ts';
import { describeSlotDrop, findSlotDrop } from './slotDrop.ts';
import { listWhatIfStops } from './whatIfStops.ts';

/**
 * Controls what-ifs: the user changes something on a lesson's slide, such as dropping a message,
 * steps through the consequences, and then returns to the lesson.
 */
export interface WhatIfController {
  /**
   * Performs a user's action as part of a what-if. The first action starts a new branch, even at
   * the end of the lesson's branch, so that the lesson stays intact.
   */
  readonly perform: PerformAction;
  /**
   * Whether the cursor has reached the outcome of the what-if (the change that the user tried on a
   * slide).
   */
  hasEnded(): boolean;
  /**
   * Returns the index of the event at which the what-if (the change that the user tried on a slide)
   * reaches its outcome.
   */
  findWhatIfEnd(): number | undefined;
  nextPhase(): void;
  /**
   * Goes back one step in the what-if (the change that the user tried on a slide). From the user's
   * first action, it returns to the lesson.
   */
  previousPhase(): void;
  /** Goes to the next or the previous event that changes something. */
  step(direction: 1 | -1): void;
  /** Returns to the slide or question at which the lesson was left. */
  returnToLesson(): void;
  /** Describes each of the user's actions since leaving the lesson, such as "S1 crashes". */
  describeActions(): readonly string[];
  /**
   * Returns the caption for the current step of the what-if (the change that the user tried on a
   * slide), or its outcome at the end. Returns null if the event at the cursor has no caption.
   */
  describeStop(): string | null;
}

export function createWhatIfController(core: SessionCore): WhatIfController {
  const { store, branch, branchManager, moveCursor } = core;
  let returnPoint: {
    readonly run: Run;
    readonly departure: number;
    readonly stop: LessonStop;
    /** The index of the script's last event that the viewer had seen before leaving the lesson. */
    readonly slideEnd: number;
  } | null = null;
  /**
   * Caches the points at which *Next* pauses in the what-if, so that they are simulated only once
   * for each sequence of user actions.
   */
  let known: {
    readonly run: Run;
    readonly lastAction: SnapshotId | undefined;
    readonly stops: readonly Stop[];
  } | null = null;

  /**
   * Returns the slide or question at which the user left the lesson, or the current one if the user
   * has not left it.
   */
  function getOrigin(): LessonStop {
    const { slide, question, leftAtSlide, leftAtEvent } = store.getState().lesson;
    if (leftAtSlide === null) return { slide, question };
    return returnPoint?.run === branch().run && returnPoint.departure === leftAtEvent
      ? returnPoint.stop
      : { slide: leftAtSlide, question: null };
  }

  /**
   * Publishes the cursor's new position. It suppresses the toast about deviating from the script,
   * because the user left the script on purpose.
   */
  function publishMove(origin = getOrigin()): void {
    const isWhatIf = findFirstUserAction(branch()) !== null;
    core.publishMove(isWhatIf ? { slide: origin.slide, isWhatIf } : origin);
    core.store.setState({ toast: null });
  }

  const perform: PerformAction = (action, description, eventIndex = branch().eventIndex) => {
    const { run, length, departures, snapshotAt } = branch();
    const origin = getOrigin();
    const leavesLesson = (departures[0] ?? Infinity) > eventIndex;
    const isInWhatIf = findFirstUserAction(branch()) !== null;
    const slideEnd = isInWhatIf ? getSlideEnd() : branch().eventIndex;
    const own = isInWhatIf ? getOwnActions() : [];
    const takesAllBack = !action && own.every((one) => one.eventIndex === eventIndex + 1);
    if (takesAllBack) {
      returnToLesson();
      return true;
    }
    if (!core.beginMove()) return false;
    core.pause();
    branch().treatAsLesson();
    if (leavesLesson && eventIndex === length && branch().forward()) branch().seek(eventIndex);
    const name = `what if: ${renderPhrase(description, store.getState().preferences.words)}`;
    // Uses a distinct time, so that the action is not mistaken for an identical one in the script.
    const earliest = (snapshotAt(eventIndex) as Snapshot).world.now + 1;
    const whatIf = { ...createWhatIf(branch(), action, eventIndex, earliest), isOnSlide: true };
    const left = branchManager().act(whatIf, description, leavesLesson ? name : undefined);
    const [departure] = branch().departures;
    if (departure === undefined) branch().seek(eventIndexOf(origin));
    else {
      returnPoint = { run, departure, stop: origin, slideEnd };
      // An action that is taken back leaves the next one as the start of the what-if.
      if (!action && branch().eventIndex < departure) branch().seek(departure);
    }
    publishMove(origin);
    const isOwn = (one: Action): boolean => own.some(({ event }) => event === one.event);
    const notes =
      typeof left === 'string'
        ? [`That cannot be done now: ${left}.`]
        : describeLeftBehind({
            impossible: left.impossible.filter(isOwn),
            later: left.later.filter(isOwn),
          });
    if (notes.length > 0) core.showToast(notes.join(' '));
    return typeof left !== 'string';
  };

  function getActions(): readonly Action[] {
    // A what-if may also have come from a link or from the sandbox.
    branch().treatAsLesson();
    return listUserActions(branch(), 0);
  }

  /**
   * Returns the index of the script's last event that the viewer had seen before leaving the
   * lesson. Returns Infinity if that is unknown, as in a run opened from a link. Any later action
   * that matches one of the script's faults may then be attributed to the script instead of the
   * viewer.
   */
  function getSlideEnd(): number {
    const { run, departures } = branch();
    const isKnown = returnPoint?.run === run && returnPoint.departure === departures[0];
    return returnPoint && isKnown ? returnPoint.slideEnd : Infinity;
  }

  function getOwnActions(): readonly Action[] {
    const { run, departures } = branch();
    return omitKeptFaults(getActions(), run.scenario, departures[0] ?? 0, getSlideEnd());
  }

  function listStops(): readonly Stop[] {
    const { run, idAt, departures, trace } = branch();
    const lastDeparture = getActions().at(-1)?.eventIndex ?? departures[0] ?? 0;
    // A fault repeated from the script does not count as a departure if the script would have made
    // it at the same point.
    const lastActionAt = Math.max(lastDeparture, trace.actions.at(-1) ?? 0);
    const lastAction = idAt(lastActionAt);
    if (known?.run !== run || known.lastAction !== lastAction)
      known = { run, lastAction, stops: listWhatIfStops(branch(), lastActionAt, getOwnActions()) };
    return known.stops;
  }

  const findStopAhead = (): Stop | undefined =>
    listStops().find(({ step }) => step.eventIndex > branch().eventIndex);

  function showStop(stop: Stop | undefined): void {
    if (stop) goToStop(core, stop, { slide: getOrigin().slide, isWhatIf: true });
    else returnToLesson();
    store.setState({ toast: null });
  }

  function step(direction: 1 | -1): void {
    const { eventIndex, departures } = branch();
    const target =
      direction === 1
        ? findNextChange(branch())?.eventIndex
        : findLastChange(branch(), eventIndex - 1);
    if (target === undefined || target < (departures[0] ?? 0) || !core.beginMove()) return;
    advanceTo(branch(), target);
    publishMove();
  }

  function describeStop(): string | null {
    const { words } = store.getState().preferences;
    const { eventIndex, run } = branch();
    if (!findStopAhead()) {
      const drop = findSlotDrop(getOwnActions());
      const options = resolveSlideOptions(run.scenario, getOrigin());
      const answer = drop && describeSlotDrop(branch(), drop, hidesCalls(options));
      const end = answer ?? describeWhatIfEnd(branch(), getActions(), options.hiddenMessages);
      const text = renderPhrase(end, words);
      // Short what-ifs are for beginners, who meet the no-op only in a run with holes.
      const isNoOpNew = run.scenario.playback?.shortWhatIfs && !options.outline.hasHoles;
      const needsDefinition = isNoOpNew && listNamedValues(end).includes(NO_OP);
      return needsDefinition ? `${text} A no-op is an empty value.` : text;
    }
    const milestone = listStops().find(({ step }) => step.eventIndex === eventIndex)?.milestone;
    if (!milestone || hasPart(milestone, 'action') || isBeforePaxos(run.scenario)) return null;
    const sentence = describeMilestone(milestone, words);
    const reason = describeEarlierVotes(milestone, branch().snapshot);
    return reason ? `${sentence} ${reason}` : sentence;
  }

  function returnToLesson(): void {
    if (findFirstUserAction(branch()) === null) return;
    const stop = getOrigin();
    moveCursor(() => {
      returnToScript(core);
      branch().seek(eventIndexOf(stop));
    }, stop);
    store.setState({ toast: null });
  }

  function eventIndexOf({ slide = -1, question }: Partial<LessonStop>): number {
    const { slideEventIndexes, questions, questionEventIndexes } = branch();
    return (
      (question ? questionEventIndexes[questions.indexOf(question)] : slideEventIndexes[slide]) ?? 0
    );
  }

  function describeActions(): readonly string[] {
    return getOwnActions()
      .filter(({ eventIndex }) => eventIndex <= branch().eventIndex)
      .flatMap(
        ({ event, eventIndex }) =>
          describeWhatIfEvent(event, branch().snapshotAt(eventIndex - 1) as Snapshot) ?? [],
      );
  }

  return {
    perform,
    hasEnded: () => findStopAhead() === undefined,
    findWhatIfEnd: () => listStops().at(-1)?.step.eventIndex,
    nextPhase: () => showStop(findStopAhead()),
    previousPhase: () =>
      showStop(listStops().findLast(({ step }) => step.eventIndex < branch().eventIndex)),
    step,
    returnToLesson,
    describeActions,
    describeStop,
  };
}
