import { type ReactElement, useReducer } from 'react';
import { ResetProgressButton } from '../../dialogs/library/ResetProgressButton';
import { getCourseSections } from '../../page/course/catalogueSections';
import { getLessonProgress } from '../../page/course/courseProgress';
import { useActions } from '../../page/hooks/useSession';
import { createHash } from '../../page/urlOptions';
import {
  COURSE_LESSONS,
  COURSE_PARTS,
  formatLessonTitle,
  type NumberedLesson,
} from '../../scenario/course/course';
import { LessonPicture } from '../../ui/LessonPicture';
import { onPlainClick } from '../../ui/onPlainClick';

/** The parts of the course, each with its lessons and its playlist. */
export function CourseMap(): ReactElement {
  const { catalogue, openPlaylist } = useActions('scenarios');
  const { showEditor } = useActions('screens');
  const entries = getCourseSections(catalogue).flatMap((section) => section.entries);
  const [, showProgress] = useReducer((resets: number) => resets + 1, 0);
  const parts = COURSE_PARTS.map((part) => (
    <div key={part.title}>
      <div className="course-part">
        <h2>{part.title}</h2>
        <span className="muted">{part.lab}</span>
      </div>
      <ol>
        {COURSE_LESSONS.filter((lesson) => lesson.part === part).map((lesson) => (
          <LessonCard
            key={lesson.id}
            lesson={lesson}
            slides={entries.find(({ id }) => id === lesson.id)?.beats ?? 0}
          />
        ))}
      </ol>
      <button
        type="button"
        className="button button-link"
        aria-label={`Lecture playlist: ${part.title}`}
        onClick={() => void openPlaylist(part.playlist)}
      >
        Lecture playlist
      </button>
    </div>
  ));
  return (
    <>
      {parts}
      <p className="course-progress muted">
        Your progress is saved on this device. <ResetProgressButton onReset={showProgress} />
        <button type="button" className="button button-link" onClick={() => void showEditor()}>
          Write a lesson
        </button>
      </p>
    </>
  );
}

interface LessonCardProps {
  readonly lesson: NumberedLesson;
  readonly slides: number;
}

function LessonCard({ lesson, slides }: LessonCardProps): ReactElement {
  const { openInView } = useActions('scenarios');
  const { started, finished, solved } = getLessonProgress(lesson);
  const progress = [
    finished ? '✓ Finished' : started && 'Started',
    solved && '✓ Exercise solved',
  ].filter(Boolean);
  return (
    <li>
      <a
        className="lesson-card"
        href={createHash('stage', [`scenario=${lesson.id}`])}
        title={lesson.summary}
        onClick={onPlainClick(() => void openInView(lesson.id, 'stage'))}
      >
        <LessonPicture number={lesson.number} />
        <span>
          <b>{formatLessonTitle(lesson)}</b>{' '}
          <small>
            {slides} slides{solved ? '' : ' · exercise'} <em>{progress.join(' · ')}</em>
          </small>
        </span>
      </a>
    </li>
  );
}
