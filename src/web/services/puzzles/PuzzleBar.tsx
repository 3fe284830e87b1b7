import { Check, ChevronDown } from 'lucide-react';
import { type ReactElement, type ReactNode, useEffect } from 'react';
import { COURSE_LESSONS, type NumberedLesson } from '#engine/scenario/course/course';
import { PUZZLES } from '#engine/scenario/course/puzzles';
import type { Challenge } from '#engine/scenario/format/index';
import { pluralize } from '#protocols/shared/ruleText';
import { Menu, MenuGroup, MenuItem } from '../../design-system/Menu';
import { listTakeBacks } from '../clicks/puzzleClicks';
import { RunCaption } from '../components/RunCaption';
import type { CoursePlace } from '../course/coursePlace';
import { LessonLink } from '../course/LessonLink';
import { useEmbeddedIn } from '../hooks/useEmbeddedIn';
import { usePageSession, useSession } from '../hooks/useSession';
import { SEARCH } from './describeEnding';
import type { OpenPuzzle } from './openPuzzle';
import { PuzzleMenu } from './PuzzleMenu';
import { markSolved } from './solvedPuzzles';
import { useEnding } from './useEnding';
import { usePuzzleHelp } from './usePuzzleHelp';
import './puzzleBar.css';

interface PuzzleProps {
  readonly puzzle: OpenPuzzle;
}

interface PuzzleBarProps extends PuzzleProps {
  /** Neither a sidebar nor the header has room for the list of puzzles. */
  readonly hasMenu?: boolean;
}

/** The goal, the score and the verdict. Its height is the same in every state, so that the picture holds still. */
export function PuzzleBar({ puzzle, hasMenu = false }: PuzzleBarProps): ReactElement {
  const { id, challenge, faultCount, isSolved, summary } = puzzle;
  const { hintCount, isRevealed } = usePuzzleHelp(puzzle);
  const isOver = isSolved || isRevealed;
  useEffect(() => {
    if (isOver) markSolved(id);
  }, [isOver, id]);

  const [, goal = summary, situation = ''] = /^(.*?)\. (.*)$/.exec(summary) ?? [];
  const hint = challenge.hints?.[hintCount - 1];
  return (
    <section className="puzzle-bar" aria-label="Puzzle" data-over={isOver}>
      <h2>
        <RunCaption text={goal} />
      </h2>
      <p role="status">
        {isSolved && <Verdict puzzle={puzzle} />}
        {isRevealed && <Impossibility puzzle={puzzle} />}
        {!isOver && hint && <b>Hint: </b>}
        {!isOver && <RunCaption text={hint ?? situation} />}
      </p>
      <span className="puzzle-par" data-has-faults={faultCount > 0}>
        {!isOver && challenge.par && `Can be done with ${formatFaults(challenge.par, challenge)}`}
      </span>
      <div className="puzzle-tools">
        <span role="status">{!isOver && faultCount > 0 && <b>Not solved</b>}</span>
        <FaultsMenu puzzle={puzzle} />
        <PuzzleButtons puzzle={puzzle} />
        {hasMenu && <PuzzleMenu openId={id} />}
      </div>
    </section>
  );
}

const formatFaults = (count: number, { allow }: Challenge): string =>
  pluralize(count, allow.includes('kill') ? 'fault' : 'drop');

/** The score. It also reaches the faults for which a small picture has no room. */
function FaultsMenu({ puzzle: { challenge, faultCount } }: PuzzleProps): ReactNode {
  const session = usePageSession();
  const vocabulary = useSession(({ preferences }) => preferences.words);
  if (faultCount === 0) return null;
  return (
    <Menu
      trigger={
        <button type="button" className="button button-plain">
          {formatFaults(faultCount, challenge)} <ChevronDown size={14} aria-hidden="true" />
        </button>
      }
    >
      <MenuGroup title="Take back">
        {listTakeBacks(session.record, vocabulary).map(({ label, perform }, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a message and its resend have the same label
          <MenuItem key={index} label={label} onSelect={() => perform(session)} />
        ))}
      </MenuGroup>
    </Menu>
  );
}

function Verdict({ puzzle }: PuzzleProps): ReactElement {
  const { challenge, faultCount } = puzzle;
  const { par = faultCount } = challenge;
  const { number, title } = getLesson(puzzle);
  return (
    <>
      <b>
        <Check size="1em" strokeWidth={3} aria-hidden="true" />
        Solved
      </b>{' '}
      with {formatFaults(faultCount, challenge)}
      {faultCount <= par ? ', the fewest possible. ' : `. Can you do it with ${par}? `}
      <LinkToLesson puzzle={puzzle}>
        Lesson {number}
        <span className="puzzle-lesson-title">: {title}</span>
      </LinkToLesson>
    </>
  );
}

function Impossibility({ puzzle }: PuzzleProps): ReactElement {
  const { runCount, maxDrops } = SEARCH;
  return (
    <>
      <b>It cannot be done.</b> A search tried all {runCount.toLocaleString('en')} runs with up to{' '}
      {maxDrops} drops.{' '}
      <LinkToLesson puzzle={puzzle}>
        Lesson {puzzle.lesson.number} proves it for every run
      </LinkToLesson>
    </>
  );
}

const getLesson = ({ lesson }: OpenPuzzle): NumberedLesson =>
  COURSE_LESSONS[lesson.number - 1] as NumberedLesson;

const getLessonPlace = (puzzle: OpenPuzzle): CoursePlace => ({
  lesson: getLesson(puzzle),
  slide: puzzle.lesson.slide - 1,
});

/** An embed may not replace its run, so it only names the lesson. */
function LinkToLesson({
  puzzle,
  children,
}: PuzzleProps & { readonly children: ReactNode }): ReactNode {
  if (useEmbeddedIn() !== null) return children;
  return (
    <LessonLink id={getLesson(puzzle).id} place={getLessonPlace(puzzle)}>
      {children}
    </LessonLink>
  );
}

interface Step {
  readonly label: string;
  perform(): void;
}

function PuzzleButtons({ puzzle }: PuzzleProps): ReactElement {
  const { puzzlePlayer } = usePageSession();
  const { isRevealed, reveal } = usePuzzleHelp(puzzle);
  const step = useNextStep(puzzle);
  const hasFaults = puzzle.faultCount > 0;
  const mayGiveUp = puzzle.challenge.par === undefined && !isRevealed;
  return (
    <>
      <button
        type="button"
        className="button"
        aria-disabled={!hasFaults}
        onClick={() => hasFaults && puzzlePlayer.setFaults([], 'All faults are taken back.')}
      >
        Try again
      </button>
      {mayGiveUp && (
        <button type="button" className="button" onClick={reveal}>
          Give up
        </button>
      )}
      {/* One element serves all steps, so that it keeps the keyboard's focus. */}
      {step && (
        <button
          type="button"
          className={puzzle.isSolved || isRevealed ? 'button button-primary' : 'button'}
          onClick={step.perform}
        >
          {step.label}
        </button>
      )}
    </>
  );
}

/** The way forward: each hint, a solution, and then the next puzzle or, after the last, the proof. */
function useNextStep(puzzle: OpenPuzzle): Step | null {
  const { puzzlePlayer, scenarios, layout } = usePageSession();
  const { hintCount, isRevealed, showHint, reveal } = usePuzzleHelp(puzzle);
  const ending = useEnding(puzzle);
  const mayLeave = useEmbeddedIn() === null;
  const { challenge, faults } = puzzle;

  if (puzzle.isSolved) {
    const next = PUZZLES[PUZZLES.findIndex(({ id }) => id === puzzle.id) + 1];
    if (!next || !mayLeave) return null;
    const perform = (): void => void scenarios.openInView(next.id, layout.getState().view);
    return { label: 'Next puzzle', perform };
  }
  if (ending?.sharedServer)
    return mayLeave
      ? { label: 'See the proof', perform: () => void scenarios.openLesson(getLessonPlace(puzzle)) }
      : null;
  const showFaults = (description: string) => (): void => {
    if (challenge.par === undefined) reveal();
    puzzlePlayer.setFaults(faults, description);
  };
  const hasHint = hintCount < (challenge.hints?.length ?? 0);
  if (hasHint && !isRevealed) return { label: 'Hint', perform: showHint };
  return challenge.par === undefined
    ? { label: 'Show why not', perform: showFaults('This is a prepared run.') }
    : { label: 'Show a solution', perform: showFaults('This is one solution.') };
}
