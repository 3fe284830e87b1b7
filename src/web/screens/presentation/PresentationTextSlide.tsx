import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { BE_THE_NETWORK_TITLE } from '#engine/scenario/beTheNetwork';
import { findLesson, type NumberedLesson } from '#engine/scenario/course/course';
import { hasFollowingSlide } from '#engine/session/lesson/playlistPlayer';
import type { TextSlide } from '#engine/session/lesson/playlistSlides';
import { createNetworkScenario } from '#engine/session/sandbox/networkRun';
import { OpenLibraryButton } from '../../components/buttons/OpenLibraryButton.tsx';
import { BREAKPOINTS } from '../../design-system/breakpoints.ts';
import { LessonPicture } from '../../design-system/LessonPicture.tsx';
import { useMediaQuery } from '../../design-system/useMediaQuery.ts';
import { useEmbeddedIn } from '../../hooks/useEmbeddedIn.ts';
import { useSessionPart } from '../../hooks/useSession.ts';
import { estimateLessonMinutes } from '../../services/course/courseLength.ts';
import { getRelatedLinkText } from '../../services/course/relatedLinks.ts';
import { findLessonPractice } from '../../services/url/practiceLink.ts';
import { useSlideMode } from './hooks/slideMode.ts';
import { TextSlideBody } from './lecture/TextSlideBody.tsx';
import { MissedQuestions } from './reading/MissedQuestions.tsx';
import { NextLessons } from './reading/NextLessons.tsx';
import { useReaderNote } from './reading/useReaderNote.tsx';
import './presentationTextSlide.css';

/** Shows a title slide or a text-only slide, which replaces the usual caption and diagrams. */
export function PresentationTextSlide({ slide }: { readonly slide: TextSlide }) {
  const lesson = findLesson(slide.lesson);
  const isEmbedded = useEmbeddedIn() !== null;
  const isTitle = slide.kind === 'title';
  const { layout, hasReader } = useSlideMode();
  const isReading = layout === 'reading';
  const isReadInSmallWindow = hasReader && !isReading;
  // A phone has no space for the note or the lesson links. *Why?* opens the note, and *Next* leads
  // to the next lesson.
  const isPhone = useMediaQuery(BREAKPOINTS.phone);
  const hasRoomForAsides = isReadInSmallWindow && !isPhone;
  const note = useReaderNote();
  const deck = useStore(useSessionPart('order'));
  const endsLesson = deck?.lesson !== undefined && !hasFollowingSlide(deck) && !isEmbedded;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable area must be reachable by keyboard
    <main className="presentation-text" data-recap={endsLesson} tabIndex={0}>
      {/* Following a link within an embed would replace the embedded slides. */}
      <TextSlideBody slide={slide} target={isEmbedded ? '_blank' : undefined}>
        {hasRoomForAsides && note && <p className="presentation-aside slide-note">{note}</p>}
        {isReadInSmallWindow && endsLesson && <MissedQuestions deck={deck} />}
        {lesson &&
          !isEmbedded &&
          (isTitle ? <HowToContinue lesson={lesson} /> : <RelatedScenarios lesson={lesson} />)}
        {hasRoomForAsides && endsLesson && <NextLessons deckId={deck.lesson} />}
      </TextSlideBody>
      {isTitle && lesson && <LessonPicture number={lesson.number} />}
      {endsLesson && isReading && (
        <div className="recap-side">
          <LessonPicture number={lesson?.number} />
          <MissedQuestions deck={deck} />
          <NextLessons deckId={deck.lesson} />
        </div>
      )}
    </main>
  );
}

function HowToContinue({ lesson }: { readonly lesson: NumberedLesson }): ReactNode {
  const { catalogue } = useSessionPart('scenarios');
  const isReading = useSlideMode().layout === 'reading';
  return (
    <p className="presentation-aside">
      Press <b>Next</b> to begin.{' '}
      {isReading ? (
        `This lesson takes about ${estimateLessonMinutes(lesson, catalogue)} minutes.`
      ) : (
        <>
          <b>Course</b>, at the top, lists all lessons.
        </>
      )}
    </p>
  );
}

function RelatedScenarios({ lesson }: { readonly lesson: NumberedLesson }) {
  const { catalogue, openInView } = useSessionPart('scenarios');
  const related = lesson.related.flatMap((id) => catalogue.find((entry) => entry.id === id) ?? []);
  const { showPractice, goTo } = useSessionPart('screens');
  const practice = findLessonPractice(lesson.number);
  const beTheNetwork = (): void =>
    void goTo({ kind: 'scenario', scenario: createNetworkScenario(3), id: null, view: 'sandbox' });
  if (related.length === 0 && !practice) return null;
  return (
    <nav className="presentation-aside presentation-related" aria-label="Related scenarios">
      <h3>Go further</h3>
      {practice && (
        <button type="button" className="button" onClick={() => showPractice(practice.link)}>
          Practice: {practice.title}
        </button>
      )}
      {related.map((entry) => (
        <button
          key={entry.id}
          type="button"
          className="button"
          onClick={() => void openInView(entry.id, entry.beats ? 'stage' : 'sandbox')}
        >
          {getRelatedLinkText(entry)}
        </button>
      ))}
      {lesson.offersLibrary && <OpenLibraryButton />}
      {lesson.offersBeTheNetwork && (
        <button type="button" className="button" onClick={beTheNetwork}>
          {BE_THE_NETWORK_TITLE}
        </button>
      )}
    </nav>
  );
}
