import type { QuizQuestion } from '../../history/questions.ts';
import type { LessonPosition } from '../../history/slides.ts';
import type { ExerciseUiState } from './exercisePlayer.ts';

/** Everything that decides what Next, Back and Escape do. */
export interface LessonSituation {
  readonly isInTransition: boolean;
  readonly lesson: LessonPosition;
  /** The nearest questions to ask between the cursor and the adjacent slides. */
  readonly questionAhead: QuizQuestion | undefined;
  readonly questionBehind: QuizQuestion | undefined;
  /** The user's own run is stepped through by phase, and has no lesson to return to. */
  readonly isOwnRun: boolean;
  /** The what-if shows its outcome. */
  readonly hasWhatIfEnded: boolean;
  /** A what-if is part of the slide, so Next goes on from its outcome to what follows the slide. */
  readonly hasShortWhatIfs: boolean;
  readonly playlist: PlaylistSituation | null;
  /** `ahead`: the script continues after its last slide, up to the start of the exercise. */
  readonly exercise: ExerciseSituation | 'ahead' | null;
  /** Set while a surrounding slide deck steps through the embed. The sandbox has no slides. */
  readonly hostDeck: { readonly hasSlides: boolean } | null;
}

export interface PlaylistSituation {
  readonly at: number;
  readonly length: number;
  /** False on a text slide and while a slide is pending, when the run has no say in what is next. */
  readonly showsRun: boolean;
  readonly figure: { readonly step: number; readonly steps: number };
  /** Whether the adjacent slide of the playlist is also the adjacent slide of the run. */
  readonly continuesRun: { readonly next: boolean; readonly back: boolean };
}

export interface ExerciseSituation {
  readonly mode: ExerciseUiState['mode'];
  readonly hasBegun: boolean;
  readonly hasAnswer: boolean;
  /** Solved, or its solution has been played to the end. */
  readonly isFinished: boolean;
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
        | 'showSolution'
        | 'stepSolution';
    };

/** The transition function of a presentation. A clicker's two keys reach every slide and solution. */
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

/** True after the last slide, its questions and its exercise. */
export function isLessonOver(situation: LessonSituation): boolean {
  return getLessonMove({ ...situation, hostDeck: null }, 'next').type === 'reportEnd';
}

/** The playlist's slide that a move of Next leads to from the slide `at`. */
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
  // A stray click starts a what-if, which must not be a dead end for a clicker.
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
