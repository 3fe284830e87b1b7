import { type ReactElement, type ReactNode, useEffect, useRef } from 'react';
import { useSessionPart } from '../../page/hooks/useSession';
import { createHash } from '../../page/url/urlOptions';
import { COURSE_LESSONS } from '../../scenario/course/course';
import { onPlainClick } from '../../ui/onPlainClick';

interface ProblemLayoutProps {
  readonly question: string;
  readonly figure: ReactNode;
  /** Shown under the figure. */
  readonly footnote?: ReactNode;
  /** The number of the lesson that teaches this. */
  readonly lesson: number;
  /** A bug whose lesson is also linked. */
  readonly bugId?: string | undefined;
  readonly children: ReactNode;
}

/** A question, with what it is about beside the place to answer it. */
export function ProblemLayout(props: ProblemLayoutProps): ReactElement {
  const { question, figure, footnote, bugId, children } = props;
  const lesson = COURSE_LESSONS[props.lesson - 1];
  return (
    <>
      <h1 tabIndex={-1}>{question}</h1>
      <section className="practice-card practice-figure" aria-label="Problem">
        {figure}
        {footnote}
      </section>
      <section className="practice-card practice-answer" aria-label="Answer">
        {children}
        <p className="practice-lessons">
          {bugId && <LessonLink id={`bugs/${bugId}`}>Watch this bug in a cluster</LessonLink>}
          {lesson && (
            <LessonLink id={lesson.id}>{`Lesson ${lesson.number}: ${lesson.title}`}</LessonLink>
          )}
        </p>
      </section>
    </>
  );
}

function LessonLink({ id, children }: { id: string; children: string }): ReactElement {
  const { openInView } = useSessionPart('scenarios');
  return (
    <a
      href={createHash('stage', [`scenario=${id}`])}
      onClick={onPlainClick(() => void openInView(id, 'stage'))}
    >
      {children}
    </a>
  );
}

/** Takes the focus when it appears, so that it is read out and scrolled into view. */
export function Verdict({ children }: { readonly children: string }): ReactElement {
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    heading.current?.focus({ preventScroll: true });
    heading.current?.scrollIntoView({ block: 'nearest' });
  }, []);
  return (
    <h2 ref={heading} tabIndex={-1}>
      {children}
    </h2>
  );
}

interface ChoicesProps {
  readonly label: string;
  readonly options: readonly string[];
  readonly picked: string | null;
  /** Given once the answer is marked, which ends the choice. */
  readonly right: string | null;
  onPick(option: string): void;
}

export function Choices({ label, options, picked, right, onPick }: ChoicesProps): ReactElement {
  return (
    <fieldset className="practice-choices" aria-label={label}>
      {options.map((option) => {
        const mark = option === right ? 'right' : right && option === picked ? 'wrong' : undefined;
        return (
          <button
            key={option}
            type="button"
            className="button"
            aria-pressed={option === picked}
            data-mark={mark}
            disabled={right !== null}
            onClick={() => onPick(option)}
          >
            {`${mark ? { right: '✓ ', wrong: '✗ ' }[mark] : ''}${option}`}
          </button>
        );
      })}
    </fieldset>
  );
}
