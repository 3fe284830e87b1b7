import { listDeckVersions } from '#engine/scenario/course/course';
import type { LoadedPlaylist } from '#engine/session/lesson/playlistPlayer';
import {
  getScenarioSlides,
  isRunSlide,
  type LoadedSlide,
} from '#engine/session/lesson/playlistSlides';
import { isJsonEqual } from '#lib/json';
import type { PageSession } from '../pageSession.ts';
import { loadScenarioFromText } from '../scenarios/loadScenario.ts';
import { createDeck } from './lessonDecks.ts';
import { activate, loadSharedScenario, withSlideStepping } from './playlists.ts';

// What only the playlist's editor needs, so that it is downloaded with that.

/**
 * All slides of a bundled scenario or, if it is part of a lesson or the tour, of that deck. Rejects
 * if a file cannot be loaded.
 */
export async function loadLessonSlides(
  session: PageSession,
  playlist: LoadedPlaylist,
  id: string,
): Promise<readonly LoadedSlide[]> {
  const load = (one: string) => loadSharedScenario(session, playlist, one);
  const version = listDeckVersions(id).at(-1);
  return version
    ? createDeck(version, await Promise.all(version.scenarios.map(load))).slides
    : getScenarioSlides(await load(id), id);
}

/** The slides of a lesson that the user wrote. Throws if it is damaged. */
export function loadDraftSlides({ slides }: LoadedPlaylist, text: string): readonly LoadedSlide[] {
  const loaded = loadScenarioFromText(text);
  if ('problem' in loaded) throw new Error(loaded.problem.reason);
  const scenario = withSlideStepping(loaded.scenario);
  const known = slides
    .filter(isRunSlide)
    .find((one) => one.id === null && isJsonEqual(one.scenario, scenario));
  return getScenarioSlides(known?.scenario ?? scenario, null);
}

/**
 * Saves an edit as a draft. Stays on the current slide, or moves to a nearby one if it was removed.
 * Turns a single lesson into a playlist.
 */
export function updatePlaylist(
  { order, store, lessonPlayer, drafts }: PageSession,
  playlist: LoadedPlaylist,
): void {
  const current = order.getState();
  const { scenario, lesson } = store.getState();
  const was = current?.at ?? Math.max(0, lesson.slide);
  const here = current ? current.slides[was] : { scenario, id: null, index: was };
  const there = playlist.slides.findIndex((one) => isSameSlide(one, here));
  const at = there < 0 ? Math.min(was, playlist.slides.length - 1) : there;
  const edited = activate(playlist, at);
  order.setState({ ...edited, draftId: drafts.savePlaylist(edited, current) }, true);
  if (there < 0) lessonPlayer.goToSlide(at);
}

const isSameSlide = (one: LoadedSlide, other: LoadedSlide | undefined): boolean =>
  isRunSlide(one) && isRunSlide(other)
    ? one.scenario === other.scenario && one.index === other.index
    : one === other;
