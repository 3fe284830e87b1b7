import { Check } from 'lucide-react';
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import {
  COURSE_LESSONS,
  findLesson,
  findNextLesson,
  formatLessonTitle,
  listDeckVersions,
} from '#engine/scenario/course/course';
import type { ActivePlaylist } from '#engine/session/lesson/playlistPlayer';
import type { SlideOptions } from '#engine/session/lesson/slideOptions';
import { LessonLink } from '../../../components/LessonLink.tsx';
import { BackToPuzzleButton } from '../../../components/puzzles/BackToPuzzleButton.tsx';
import { onPlainClick } from '../../../design-system/onPlainClick.ts';
import { useCourseProgress } from '../../../hooks/useCourseProgress.ts';
import { useSessionPart } from '../../../hooks/useSession.ts';
import { listTickedSections } from '../../../services/course/sectionTicks.ts';
import { createHash, getHomeUrlOptions } from '../../../services/url/urlOptions.ts';
import { useWhatIfHint } from '../hooks/useWhatIfHint.ts';
import './lessonSidebar.css';

/**
 * The sidebar of the self-study layout, with the lesson's title, its outline and links to other
 * lessons.
 */
export function LessonSidebar({ options }: { readonly options: SlideOptions }): ReactNode {
  const deck = useStore(useSessionPart('order'));
  const { showHome } = useSessionPart('screens');
  const hint = useWhatIfHint(options);
  if (!deck) return null;
  const lesson = findLesson(deck.lesson);
  const next = findNextLesson(deck.lesson);
  return (
    <aside className="sidebar frame lesson-sidebar" aria-label="Lesson">
      <BackToPuzzleButton />
      <div>
        <p className="sidebar-title">
          {lesson ? `Lesson ${lesson.number} of ${COURSE_LESSONS.length}` : 'Start here'}
        </p>
        <h1>{lesson?.title ?? deck.title}</h1>
        {deck.lesson && <CurrentVersionLink versionId={deck.lesson} />}
      </div>
      <Sections deck={deck} />
      {hint && (
        <div>
          <p className="sidebar-title">What if?</p>
          <p className="presentation-hint">{hint}</p>
        </div>
      )}
      {next && (
        <div>
          <p className="sidebar-title">Up next</p>
          <LessonLink id={next.id} className="lesson-up-next">
            {formatLessonTitle(next)}
          </LessonLink>
        </div>
      )}
      <a
        className="button"
        href={createHash('home', getHomeUrlOptions('course'))}
        onClick={onPlainClick(() => showHome('course'))}
      >
        All lessons
      </a>
    </aside>
  );
}

/**
 * A link to the current version of a lesson or of the tour. It is shown only in an earlier version,
 * which old links still open.
 */
function CurrentVersionLink({ versionId }: { readonly versionId: string }): ReactNode {
  const current = listDeckVersions(versionId).at(-1);
  if (!current || current.id === versionId) return null;
  return (
    <p className="lesson-former">
      This is an earlier version.{' '}
      <LessonLink id={current.scenarios[0] as string} className="lesson-up-next">
        Open the current one
      </LessonLink>
    </p>
  );
}

function Sections({ deck }: { readonly deck: ActivePlaylist }): ReactNode {
  const { goToSlide } = useSessionPart('lessonPlayer');
  const sections = listTickedSections(deck, useCourseProgress());
  const current = sections.findLastIndex(({ slide }) => slide <= deck.at + 1);
  return (
    <ol className="lesson-sections" aria-label="Sections">
      {sections.map(({ title, slide, isTicked }, i) => (
        <li key={slide}>
          <a
            href={createHash('stage', [`scenario=${deck.lesson}`, `slide=${slide}`])}
            aria-current={i === current ? 'step' : undefined}
            aria-description={isTicked ? 'Completed' : undefined}
            onClick={onPlainClick(() => goToSlide(slide - 1))}
          >
            <b aria-hidden="true" data-passed={isTicked}>
              {isTicked ? <Check size="1em" strokeWidth={3} /> : i + 1}
            </b>
            {title}
          </a>
        </li>
      ))}
    </ol>
  );
}
