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

// The code that only the playlist editor needs, in its own module so that it is downloaded with the
// editor.

/**
 * Loads the slides to add to a playlist for a bundled scenario. If the scenario is part of a lesson
 * or the tour, these are all slides of that lesson or tour. The promise rejects if a file cannot be
 * loaded.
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

/**
 * Returns the slides of a lesson that the user wrote, given the text of its file, for adding to a
 * playlist. It throws if the file is damaged.
 */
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
 * Makes an edited playlist the active one, and saves it as a draft. The view stays on the current
 * slide, or moves to a nearby one if that slide was removed. If only a single lesson was open, it
 * becomes a playlist.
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
