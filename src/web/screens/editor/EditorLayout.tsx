import { type ReactElement, type ReactNode, useEffect, useRef, useState } from 'react';
import type { Scenario } from '#engine/scenario/format/index';
import { useLessonDraft } from '../../hooks/useLessonDraft.ts';
import { usePageSession, useSession } from '../../hooks/useSession.ts';
import { forgetLinkedLesson } from '../../services/course/linkedLesson.ts';
import { findExercisePath } from '../../services/drafts/recordDraft.ts';
import { LessonOutline } from './LessonOutline.tsx';
import { SlideEditor } from './SlideEditor.tsx';
import './lessonEditor.css';

/**
 * The lesson editor, with the current slide beside the lesson's outline.
 * @param menu the menu of commands that apply to the whole run
 */
export function EditorLayout({ menu }: { readonly menu: ReactNode }): ReactElement {
  const { store } = usePageSession();
  // In an empty run there is nothing to highlight yet, so clicks start out acting on the cluster.
  const [isActing, setActing] = useState(() => {
    const { length, scenario } = store.getState();
    return length === 0 && scenario.script.length === 0 && !scenario.prelude;
  });
  const draft = useLessonDraft();
  // Opening the editor makes the user the lesson's author, even if they came from a shared link.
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

/**
 * Makes the playback keys step by single events while the editor is open, because each caption
 * belongs to one event.
 */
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
 * Plays the scenario's script to its end once and then restores the playback position, so that the
 * outline lists all slides as soon as the editor opens.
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
