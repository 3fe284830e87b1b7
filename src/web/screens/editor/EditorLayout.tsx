import { type ReactElement, type ReactNode, useEffect, useRef, useState } from 'react';
import type { Scenario } from '#engine/scenario/format/index';
import { useLessonDraft } from '../../hooks/useLessonDraft.ts';
import { usePageSession, useSession } from '../../hooks/useSession.ts';
import { forgetLinkedLesson } from '../../services/course/linkedLesson.ts';
import { findExercisePath } from '../../services/drafts/recordDraft.ts';
import { LessonOutline } from './LessonOutline.tsx';
import { SlideEditor } from './SlideEditor.tsx';
import './lessonEditor.css';

/** @param menu the commands for the whole run */
export function EditorLayout({ menu }: { readonly menu: ReactNode }): ReactElement {
  const { store } = usePageSession();
  // An empty run starts in action mode, because there is nothing to highlight yet.
  const [isActing, setActing] = useState(() => {
    const { length, scenario } = store.getState();
    return length === 0 && scenario.script.length === 0 && !scenario.prelude;
  });
  const draft = useLessonDraft();
  // Whoever presents a lesson from here is its author, and no longer the reader of its link.
  useEffect(forgetLinkedLesson, []);
  useStepByEvents();
  useLoadAllSlides();
  return (
    <section className="editor" aria-label="Lesson">
      <SlideEditor draft={draft} isActing={isActing} setActing={setActing} />
      <LessonOutline draft={draft} menu={menu} />
    </section>
  );
}

/** A caption belongs to one event, so the keys step by events. */
function useStepByEvents(): void {
  const { store, lesson } = usePageSession();
  const scenario = useSession((state) => state.scenario);
  useEffect(() => {
    const { stepping } = store.getState().lesson;
    lesson.setSteppingMode('events');
    return () => {
      if (store.getState().scenario === scenario) lesson.setSteppingMode(stepping);
    };
  }, [store, lesson, scenario]);
}

/**
 * Plays the script to its end once and restores the cursor, so that all its slides are listed from
 * the start.
 */
function useLoadAllSlides(): void {
  const { store, record, playback } = usePageSession();
  const scenario = useSession((state) => state.scenario);
  const isBusy = useSession((state) => state.work !== null);
  const played = useRef<Scenario>(null);
  useEffect(() => {
    if (isBusy || played.current === scenario) return;
    played.current = scenario;
    const { eventIndex, lesson } = store.getState();
    const hasAllSlides = record.getCaptionedBranch().slides.length === lesson.slides;
    // An exercise is saved only with its whole script, which may go on after the last slide.
    const lacksExercise = scenario.challenge && !findExercisePath({ record }, null);
    if ((!hasAllSlides || lacksExercise) && lesson.leftAtSlide === null)
      playback.goToEnd(() => playback.seek(eventIndex));
  }, [store, record, playback, scenario, isBusy]);
}
