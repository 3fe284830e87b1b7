import { COURSE_LESSONS, findLesson, findNamedVersion } from '../../scenario/course/course';
import type { Scenario } from '../../scenario/format';
import { ParseError } from '../../scenario/format/parseError';
import {
  decodePlaylist,
  encodePlaylist,
  MAX_PLAYLIST_SLIDES,
  type PlaylistEntry,
  type ScenarioEntry,
} from '../../scenario/format/playlist';
import { findScenarioError } from '../../scenario/run';
import { digestScenario } from '../../scenario/sharing/digests';
import { decodePlaylistLink } from '../../scenario/sharing/link/playlistLink';
import { getDefaultSteppingMode } from '../../session/lesson/slides';
import type {
  ActivePlaylist,
  LoadedPlaylist,
  SavedPlaylist,
} from '../../session/playlist/playlistPlayer';
import {
  getLessonRecapSlide,
  getLessonTitleSlide,
  getRunSlideAt,
  getScenarioSlides,
  isRunSlide,
  type LoadedSlide,
} from '../../session/playlist/playlistSlides';
import type { Problem } from '../../session/state';
import type { PageSession } from '../pageSession';
import type { ScenarioLoadResult } from '../scenarios/loadScenario';
import { createDeck } from './lessonDecks';
import { toTextSlide } from './playlistFigures';

/** Loading, editing and saving playlists. */

type PlaylistLoadResult = { readonly programme: LoadedPlaylist } | { readonly problem: Problem };
type LoadScenario = (id: string) => Promise<ScenarioLoadResult>;

/** The text is untrusted. A problem gives the location and reason of the error. */
export async function loadPlaylist(text: string, load: LoadScenario): Promise<PlaylistLoadResult> {
  const decoded = decodePlaylist(text);
  if (!decoded.ok) return toProblem(decoded.pointer, decoded.reason);
  const { title, beats: entries } = decoded.order;
  const known = new Map<ScenarioEntry['scenario'], Scenario>();

  async function getScenario(written: ScenarioEntry['scenario'], pointer: string) {
    const scenario = known.get(written) ?? (await resolveScenario(written, pointer, load));
    known.set(written, scenario);
    return scenario;
  }

  const slides: LoadedSlide[] = [];
  try {
    for (const [i, { notes, ...entry }] of entries.entries()) {
      const added = await expandEntry(entry, `/beats/${i}`, getScenario);
      slides.push(
        ...added.map((slide, j) => (j === 0 && notes !== undefined ? { ...slide, notes } : slide)),
      );
      if (slides.length > MAX_PLAYLIST_SLIDES)
        return toProblem(`/beats/${i}`, `expected at most ${MAX_PLAYLIST_SLIDES} slides in all`);
    }
  } catch (error) {
    if (error instanceof ParseError) return toProblem(error.pointer, error.reason);
    throw error;
  }
  return { programme: { title, slides } };
}

/** The slides that an entry stands for. Throws a ParseError if they do not exist. */
async function expandEntry(
  entry: PlaylistEntry,
  pointer: string,
  getScenario: (written: ScenarioEntry['scenario'], pointer: string) => Promise<Scenario>,
): Promise<readonly LoadedSlide[]> {
  if ('scenario' in entry) {
    const scenario = await getScenario(entry.scenario, `${pointer}/scenario`);
    const id = typeof entry.scenario === 'string' ? entry.scenario : null;
    const slides = getScenarioSlides(scenario, id);
    const { beat } = entry;
    const wanted = beat === undefined ? slides : slides.slice(beat - 1, beat);
    if (wanted.length > 0) return wanted;
    throw new ParseError(
      `${pointer}/${beat === undefined ? 'scenario' : 'beat'}`,
      slides.length === 0
        ? `“${scenario.title}” has no slides`
        : `expected a slide of “${scenario.title}”, 1 to ${slides.length}, found ${beat}`,
    );
  }
  if ('title' in entry) return [{ kind: 'title', heading: entry.title, text: entry.text ?? '' }];
  if ('text' in entry) return [toTextSlide(entry)];
  const lesson = findLesson(entry.lesson);
  const version = findNamedVersion(entry.lesson);
  if (!lesson || !version)
    throw new ParseError(
      `${pointer}/lesson`,
      `expected a course lesson such as "${COURSE_LESSONS[0]?.id}", found "${entry.lesson.slice(0, 80)}"`,
    );
  if (entry.only)
    return [entry.only === 'title' ? getLessonTitleSlide(lesson) : getLessonRecapSlide(lesson)];
  const scenarios = version.scenarios.map((id) => getScenario(id, `${pointer}/lesson`));
  return createDeck(lesson, version, await Promise.all(scenarios)).slides;
}

const toProblem = (pointer: string, reason: string): { problem: Problem } => ({
  problem: {
    title: 'This playlist cannot be opened',
    reason: pointer ? `${pointer}: ${reason}` : reason,
  },
});

async function resolveScenario(
  written: ScenarioEntry['scenario'],
  pointer: string,
  load: LoadScenario,
): Promise<Scenario> {
  if (typeof written !== 'string') {
    const error = findScenarioError(written);
    if (error) throw new ParseError(pointer + error.pointer, error.reason);
    return withSlideStepping(written);
  }
  const loaded = await load(written);
  if ('scenario' in loaded) return withSlideStepping(loaded.scenario);
  throw new ParseError(pointer, `there is no scenario "${written.slice(0, 80)}" here`);
}

/**
 * All slides of a bundled scenario or, if it is part of a course lesson, of that lesson. Rejects if
 * a file cannot be loaded.
 */
export async function loadLessonSlides(
  session: PageSession,
  playlist: LoadedPlaylist,
  id: string,
): Promise<readonly LoadedSlide[]> {
  const load = (one: string) => loadSharedScenario(session, playlist, one);
  const lesson = findLesson(id);
  const version = lesson?.versions.at(-1);
  return lesson && version
    ? createDeck(lesson, version, await Promise.all(version.scenarios.map(load))).slides
    : getScenarioSlides(await load(id), id);
}

/** Replaces a lesson's deck by the version that the open scenario's id names in an embed. */
export async function enterNamedDeck(session: PageSession): Promise<void> {
  const deck = session.order.getState();
  const { scenarioId } = session.store.getState();
  const lesson = findLesson(deck?.lesson);
  const version = scenarioId !== null && findNamedVersion(scenarioId);
  if (!deck || !lesson || !version || version.id === deck.lesson) return;
  const scenarios = version.scenarios.map((id) => loadSharedScenario(session, deck, id));
  session.order.setState(createDeck(lesson, version, await Promise.all(scenarios)), true);
}

/** Reuses the playlist's own scenario object, so that added slides continue the same run. */
async function loadSharedScenario(
  { scenarios }: PageSession,
  { slides }: LoadedPlaylist,
  id: string,
): Promise<Scenario> {
  const known = slides.filter(isRunSlide).find((one) => one.id === id);
  const loaded = known ?? (await scenarios.load(id));
  if ('problem' in loaded) throw new Error(loaded.problem.reason);
  return withSlideStepping(loaded.scenario);
}

/** In a playlist every scenario is stepped by slides, whatever its own setting. */
function withSlideStepping(scenario: Scenario): Scenario {
  if (getDefaultSteppingMode(scenario) === 'beats') return scenario;
  return { ...scenario, playback: { speed: 0.1, ...scenario.playback, step: 'beats' } };
}

export function serializePlaylist({ title, slides }: LoadedPlaylist): string {
  const entries = slides.map(({ notes, ...slide }) => ({
    ...toEntry(slide),
    ...(notes !== undefined && { notes }),
  }));
  return encodePlaylist({ title, beats: entries });
}

function toEntry(slide: LoadedSlide): PlaylistEntry {
  if (isRunSlide(slide)) return { scenario: slide.id ?? slide.scenario, beat: slide.index + 1 };
  const { kind, heading, text, lesson, figure } = slide;
  if (lesson) return { lesson, only: kind === 'title' ? 'title' : 'recap' };
  if (kind === 'title' && heading) return { title: heading, ...(text && { text }) };
  return { ...(heading && { heading }), text, ...(figure && { figure }) };
}

/** The active playlist or, if there is none, all slides of the current lesson. */
export async function getCurrentPlaylist({
  order,
  store,
  scenarios,
}: PageSession): Promise<LoadedPlaylist> {
  const current = order.getState();
  if (current) return current;
  const { scenario, scenarioId } = store.getState();
  const id =
    scenarioId && (await isUnmodified(scenario, scenarioId, scenarios.load)) ? scenarioId : null;
  return { title: scenario.title, slides: getScenarioSlides(scenario, id) };
}

/** A scenario with a changed seed or protocol has to be written out in full. */
async function isUnmodified(scenario: Scenario, id: string, load: LoadScenario): Promise<boolean> {
  const loaded = await load(id);
  return 'scenario' in loaded && digestScenario(loaded.scenario) === digestScenario(scenario);
}

const activate = ({ title, slides }: LoadedPlaylist, at: number): ActivePlaylist => ({
  title,
  slides,
  at,
  file: serializePlaylist({ title, slides }),
});

/** Presents the playlist from the slide at index `at`. */
export function startPlaylist(session: PageSession, playlist: LoadedPlaylist, at = 0): void {
  session.order.setState(activate(playlist, at), true);
  session.imported.setState(null, true);
  session.layout.setState({ view: 'stage' });
  session.lessonPlayer.goToSlide(at);
}

/**
 * Stays on the current slide, or moves to a nearby one if it was removed. Turns a single lesson
 * into a playlist.
 */
export function updatePlaylist(
  { order, store, lessonPlayer }: PageSession,
  playlist: LoadedPlaylist,
): void {
  const current = order.getState();
  const { scenario, lesson } = store.getState();
  const was = current?.at ?? Math.max(0, lesson.slide);
  const here = current ? current.slides[was] : { scenario, id: null, index: was };
  const there = playlist.slides.findIndex((one) => isSameSlide(one, here));
  const at = there < 0 ? Math.min(was, playlist.slides.length - 1) : there;
  order.setState(activate(playlist, at), true);
  if (there < 0) lessonPlayer.goToSlide(at);
}

const isSameSlide = (one: LoadedSlide, other: LoadedSlide | undefined): boolean =>
  isRunSlide(one) && isRunSlide(other)
    ? one.scenario === other.scenario && one.index === other.index
    : one === other;

/** An invalid playlist is reported and leaves the current run intact. */
export async function openPlaylistText(
  session: PageSession,
  text: string,
  visit = (open: () => void) => open(),
): Promise<void> {
  const read = await loadPlaylist(text, session.scenarios.load);
  if ('problem' in read) session.notices.report(read.problem);
  else visit(() => startPlaylist(session, read.programme));
}

/** Reports a failed download like an invalid playlist. */
export const openFetchedPlaylist = (
  session: PageSession,
  fetched: Promise<string>,
  visit: (open: () => void) => void,
): Promise<void> =>
  fetched.then(
    (text) => openPlaylistText(session, text, visit),
    ({ message }: Error) => session.notices.report(toProblem('', message).problem),
  );

export async function openPlaylistLink(session: PageSession, link: string): Promise<void> {
  const decoded = await decodePlaylistLink(link);
  if (decoded.ok) await openPlaylistText(session, decoded.file);
  else session.notices.report(toProblem(decoded.pointer, decoded.reason).problem);
}

/**
 * Restores a playlist after a reload, once the run has been restored.
 * @returns whether it succeeded
 */
export async function restorePlaylist(
  session: PageSession,
  { file, at: savedAt }: SavedPlaylist,
): Promise<boolean> {
  const playlist = await reloadPlaylist(session, file);
  if (!playlist) return false;
  const { scenario, lesson } = session.store.getState();
  const at = Math.max(0, Math.min(savedAt, playlist.slides.length - 1));
  const here = getRunSlideAt(playlist.slides, at);
  const deckId = findDeckId(file);
  session.order.setState({ ...playlist, file, at, ...(deckId && { lesson: deckId }) }, true);
  // Preserves a what-if and any actions taken in the sandbox.
  const isThere =
    here?.scenario === scenario && (lesson.leftAtSlide !== null || lesson.slide === here.index);
  if (!isThere) session.lessonPlayer.goToSlide(at);
  return true;
}

/**
 * A lesson's own deck is saved as one entry, and any other playlist slide by slide. It remains that
 * lesson's deck even if an update has renamed or rewritten the lesson.
 */
function findDeckId(file: string): string | null {
  const decoded = decodePlaylist(file);
  const [entry, other] = decoded.ok ? decoded.order.beats : [];
  return entry && !other && 'lesson' in entry && !entry.only ? entry.lesson : null;
}

/** Its slides of the open scenario refer to that very run. */
async function reloadPlaylist(session: PageSession, file: string): Promise<LoadedPlaylist | null> {
  const deck = session.order.getState();
  if (deck?.file === file) return deck;
  const read = await loadPlaylist(file, session.scenarios.load);
  if ('problem' in read) return null;
  const { scenario } = session.store.getState();
  const digest = getDefaultSteppingMode(scenario) === 'beats' ? digestScenario(scenario) : null;
  const slides = read.programme.slides.map((one) =>
    isRunSlide(one) && digestScenario(one.scenario) === digest ? { ...one, scenario } : one,
  );
  return { ...read.programme, slides };
}
