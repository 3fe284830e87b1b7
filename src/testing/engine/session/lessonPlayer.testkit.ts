import type { Scenario } from '#engine/scenario/format/index';
import { createSession } from '#engine/session/session';
import { scenario } from '../scenario/cluster.testkit.ts';

/**
 * Creates a session that plays a lesson with reduced motion, so that every step completes at once.
 */
export function createLessonFixture(script: readonly unknown[] | Scenario, cluster: object = {}) {
  const lessonScenario = 'cluster' in script ? script : scenario(script, cluster);
  const session = createSession(lessonScenario, null, {
    frames: { request: () => {}, now: () => 0 },
    storage: { load: () => ({}), save: () => {} },
    prefersReducedMotion: () => true,
  });
  const state = () => session.store.getState();
  /** Returns the slide's caption: its question if it has one, and otherwise its text. */
  const currentText = () => state().lesson.question?.question ?? state().lesson.text;
  return { session, telling: session.lessonPlayer, state, said: currentText };
}
