import { createStore } from 'zustand/vanilla';
import type { QuizAnswers, QuizQuestion } from '#engine/history/questions';
import type { Scenario } from '#engine/scenario/format/index';
import type { Snapshot } from '#engine/scenario/run';
import { createSession, type Session } from '#engine/session/session';
import { DEFAULT_PREFERENCES, type Preferences } from '#engine/session/state/preferences';
import type { SessionState } from '#engine/session/state/state';
import { createLayoutStore } from '../../../services/layout.ts';
import type { DiagramSession, PageSession } from '../../../services/pageSession.ts';

interface CachedLesson {
  readonly session: Session;
  readonly states: Map<number | QuizQuestion, SessionState>;
}

const cache = new WeakMap<Scenario, CachedLesson>();

/** A session that is never displayed and jumps between slides without animation. */
export function createHiddenSession(
  scenario: Scenario,
  preferences: Preferences = DEFAULT_PREFERENCES,
): Session {
  return createSession(scenario, null, {
    frames: { request: () => {}, now: () => 0 },
    storage: { load: () => preferences, save: () => {} },
    prefersReducedMotion: () => true,
  });
}

function getCachedLesson(scenario: Scenario): CachedLesson {
  const lesson = cache.get(scenario) ?? {
    session: createHiddenSession(scenario),
    states: new Map(),
  };
  cache.set(scenario, lesson);
  return lesson;
}

/**
 * Returns the session state at a lesson's slide or question. The result is cached.
 * @param stop the index of a slide, or a question
 */
export function getSlideState(scenario: Scenario, stop: number | QuizQuestion): SessionState {
  const { session, states } = getCachedLesson(scenario);
  const known = states.get(stop);
  if (known) return known;
  if (typeof stop === 'number') session.lesson.goToSlide(stop);
  else session.lesson.goToQuestion(stop);
  const state = session.store.getState();
  states.set(stop, state);
  return state;
}

export interface SlideVariant {
  /**
   * A snapshot to draw instead of the slide's own state, used when the user has deviated from the
   * lesson.
   */
  readonly snapshot?: Snapshot | null | undefined;
  /** The quiz questions whose answers the slide should show. */
  readonly answered?: readonly QuizQuestion[] | undefined;
}

/**
 * Creates a session that is frozen at a slide or a question, for thumbnails and exports. It is not
 * interactive, so its `reportError` does nothing.
 */
export function createThumbnailSession(
  scenario: Scenario,
  stop: number | QuizQuestion,
  preferences: Preferences,
  { snapshot, answered = [] }: SlideVariant = {},
): DiagramSession & Pick<PageSession, 'order' | 'layout'> {
  const state = getSlideState(scenario, stop);
  const { session } = getCachedLesson(scenario);
  const lesson = { ...state.lesson, isAtSlideStart: false };
  const seen = snapshot ? { snapshot, lesson } : {};
  const store = createStore<SessionState>(() => ({ ...state, ...seen, preferences }));
  const passed = { option: null, firstOption: null, isSubmitted: true };
  const answers = createStore<QuizAnswers>(() => new Map(answered.map((one) => [one, passed])));
  const lessonPlayer = { ...session.lessonPlayer, answers };
  const layout = createLayoutStore({ view: 'stage' });
  return {
    ...session,
    store,
    lessonPlayer,
    layout,
    order: lessonPlayer.playlist,
    reportError: () => {},
  };
}
