import type { QuizQuestion } from '../../history/questions.ts';
import type { LessonPosition } from '../../history/slides.ts';
import type { ExerciseUiState } from './exercisePlayer.ts';

/** All the state that determines what *Next*, *Back* and Escape do in a presentation. */
export interface LessonSituation {
  readonly isInTransition: boolean;
  readonly lesson: LessonPosition;
  /**
   * The next question to ask between the cursor and the following slide. `questionBehind` is the
   * nearest one before the cursor.
   */
  readonly questionAhead: QuizQuestion | undefined;
  readonly questionBehind: QuizQuestion | undefined;
  /**
   * Whether the run is the user's own rather than a lesson. *Next* then steps through it phase by
   * phase, and there is no lesson to return to.
   */
  readonly isOwnRun: boolean;
  /**
   * Whether the current what-if (a change that the viewer tried on a slide) has played through to
   * its outcome.
   */
  readonly hasWhatIfEnded: boolean;
  /**
   * Whether a what-if (a change that the viewer tries on a slide) counts as part of its slide.
   * *Next* then goes from its outcome straight to what follows the slide.
   */
  readonly hasShortWhatIfs: boolean;
  readonly playlist: PlaylistSituation | null;
  /**
   * The state of the exercise, or null if none is active. `ahead` means that the last slide is
   * showing, but the script has yet to play up to the start of the exercise.
   */
  readonly exercise: ExerciseSituation | 'ahead' | null;
  /**
   * Set if the app is embedded in a slide deck that sends it *Next* and *Back*. `hasSlides` is
   * false if the embed shows the sandbox.
   */
  readonly hostDeck: { readonly hasSlides: boolean } | null;
}

export interface PlaylistSituation {
  readonly at: number;
  readonly length: number;
  /**
   * Whether the current slide shows the simulation. It is false on a text slide, and while a slide
   * is still being simulated. In both cases, the playlist alone decides what comes next.
   */
  readonly showsRun: boolean;
  readonly figure: { readonly step: number; readonly steps: number };
  /**
   * Whether the playlist's next and previous slides are also the next and previous slides of the
   * open scenario.
   */
  readonly continuesRun: { readonly next: boolean; readonly back: boolean };
}

export interface ExerciseSituation {
  readonly mode: ExerciseUiState['mode'];
  readonly hasBegun: boolean;
  readonly hasAnswer: boolean;
  /** Whether the exercise is solved, or its solution has been played to the end. */
  readonly isFinished: boolean;
  /** Whether the moves that the student has taken back had solved the exercise. */
  readonly wasSolved: boolean;
}

export type LessonCommand = 'next' | 'back' | 'escape';

export type LessonMove =
  | { readonly type: 'playTo' | 'jumpTo'; readonly stop: number | QuizQuestion }
  | { readonly type: 'openPlaylistSlide' | 'leaveExercise'; readonly at: number }
  | { readonly type: 'showFigureStep'; readonly step: number }
  | { readonly type: 'setExerciseMode'; readonly mode: ExerciseUiState['mode'] }
  | { readonly type: 'handOver'; readonly edge: 'before-first' | 'after-last' }
  | {
      readonly type:
        | 'stay'
        | 'finishTransition'
        | 'reportEnd'
        | 'previousSlide'
        | 'stepWhatIf'
        | 'stepWhatIfBack'
        | 'stepOwnRun'
        | 'stepOwnRunBack'
        | 'returnToLesson'
        | 'continueLesson'
        | 'startExercise'
        | 'undoAttempt'
        | 'redoAttempt'
        | 'showSolution'
        | 'stepSolution';
    };

/**
 * Returns what *Next*, *Back* or Escape should do in a presentation. *Next* and *Back* alone can
 * reach every slide and solution, so that a presenter's clicker is enough.
 */
export function getLessonMove(situation: LessonSituation, command: LessonCommand): LessonMove {
  if (situation.isOwnRun) return getOwnRunMove(command);
  if (command === 'next') return getNextMove(situation);
  if (command === 'back') return getBackMove(situation);
  const attempt = getAttempt(situation);
  if (!attempt) return { type: 'returnToLesson' };
  return attempt.mode === 'leaving'
    ? { type: 'setExerciseMode', mode: 'attempt' }
    : { type: 'stay' };
}

/**
 * Whether the lesson has ended: its last slide, that slide's questions and the exercise are all
 * done.
 */
export function isLessonOver(situation: LessonSituation): boolean {
  return getLessonMove({ ...situation, hostDeck: null }, 'next').type === 'reportEnd';
}

/**
 * Returns the index of the playlist slide that is shown after `move`, a move caused by *Next* on
 * the slide at index `at`.
 */
export function getSlideAfterNext(move: LessonMove, at: number): number {
  if ('at' in move) return move.at;
  const playsToSlide = move.type === 'playTo' && typeof move.stop === 'number';
  return playsToSlide ? at + 1 : at;
}

const getAttempt = ({ exercise }: LessonSituation): ExerciseSituation | null =>
  exercise === 'ahead' ? null : exercise;

function getOwnRunMove(command: LessonCommand): LessonMove {
  if (command === 'next') return { type: 'stepOwnRun' };
  return { type: command === 'back' ? 'stepOwnRunBack' : 'stay' };
}

function getNextMove(situation: LessonSituation): LessonMove {
  const { lesson, questionAhead, playlist, hostDeck } = situation;
  const attempt = getAttempt(situation);
  const following = playlist && playlist.at < playlist.length - 1 ? playlist.at + 1 : null;
  const end: LessonMove = hostDeck
    ? { type: 'handOver', edge: 'after-last' }
    : { type: 'reportEnd' };
  const leaveRun: LessonMove =
    following === null ? end : { type: 'openPlaylistSlide', at: following };

  if (hostDeck && !hostDeck.hasSlides) return end;
  if (situation.isInTransition) return { type: 'finishTransition' };
  if (situation.exercise === 'ahead') return { type: 'startExercise' };
  if (attempt) {
    if (!attempt.isFinished && attempt.wasSolved && attempt.mode === 'attempt')
      return { type: 'redoAttempt' };
    // The first press asks whether to skip the exercise, and the second does.
    if (!attempt.isFinished && attempt.mode === 'attempt')
      return { type: 'setExerciseMode', mode: 'leaving' };
    if (!attempt.isFinished && attempt.mode === 'solution') return { type: 'stepSolution' };
    if (following !== null) return { type: 'leaveExercise', at: following };
    return attempt.mode === 'leaving' && !hostDeck
      ? { type: 'setExerciseMode', mode: 'attempt' }
      : end;
  }
  if (playlist && playlist.figure.step < playlist.figure.steps)
    return { type: 'showFigureStep', step: playlist.figure.step + 1 };
  if (playlist && !playlist.showsRun) return leaveRun;
  // A stray click can start a what-if, so Next must always lead out of one. A presenter's clicker
  // has no other key for that.
  if (lesson.leftAtSlide !== null) {
    if (!situation.hasWhatIfEnded) return { type: 'stepWhatIf' };
    return { type: situation.hasShortWhatIfs ? 'continueLesson' : 'returnToLesson' };
  }
  const isLastOfRun = lesson.slides > 0 && lesson.slide === lesson.slides - 1;
  if (playlist && !isLastOfRun && !playlist.continuesRun.next) return leaveRun;
  if (questionAhead) return { type: 'playTo', stop: questionAhead };
  if (!isLastOfRun) return { type: 'playTo', stop: lesson.slide + 1 };
  // Events after the last slide have no caption, so they are not played.
  return lesson.question ? { type: 'jumpTo', stop: lesson.slide } : leaveRun;
}

function getBackMove(situation: LessonSituation): LessonMove {
  const { lesson, questionBehind, playlist, hostDeck } = situation;
  const attempt = getAttempt(situation);
  if (hostDeck && !hostDeck.hasSlides) return { type: 'handOver', edge: 'before-first' };
  if (attempt && (attempt.mode !== 'attempt' || attempt.hasBegun)) {
    if (attempt.mode === 'leaving' && !attempt.hasBegun && attempt.hasAnswer)
      return { type: 'showSolution' };
    return attempt.mode === 'leaving' || !attempt.hasBegun
      ? { type: 'setExerciseMode', mode: 'attempt' }
      : { type: 'undoAttempt' };
  }
  if (playlist && playlist.figure.step > 0)
    return { type: 'showFigureStep', step: playlist.figure.step - 1 };
  const isWithinSlide =
    lesson.leftAtSlide !== null || lesson.question !== null || !lesson.isAtSlideStart;
  if (playlist && !(playlist.showsRun && (isWithinSlide || playlist.continuesRun.back)))
    return hostDeck && playlist.at === 0
      ? { type: 'handOver', edge: 'before-first' }
      : { type: 'openPlaylistSlide', at: playlist.at - 1 };
  if (lesson.leftAtSlide !== null) return { type: 'stepWhatIfBack' };
  if (questionBehind) return { type: 'jumpTo', stop: questionBehind };
  return lesson.question ? { type: 'jumpTo', stop: lesson.slide } : { type: 'previousSlide' };
}
