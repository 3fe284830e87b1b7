import { COURSE_LESSONS, findLesson, findNamedVersion } from '#engine/scenario/course/course';
import type { Scenario } from '#engine/scenario/format/index';
import { ParseError } from '#engine/scenario/format/parseError';
import {
  decodePlaylist,
  encodePlaylist,
  MAX_PLAYLIST_SLIDES,
  type PlaylistEntry,
  type ScenarioEntry,
} from '#engine/scenario/format/playlist';
import { findScenarioError } from '#engine/scenario/run';
import { getDefaultSteppingMode } from '#engine/scenario/runKinds';
import { digestScenario } from '#engine/scenario/sharing/digests';
import type { ActivePlaylist, LoadedPlaylist } from '#engine/session/lesson/playlistPlayer';
import {
  getLessonRecapSlide,
  getLessonTitleSlide,
  getScenarioSlides,
  isRunSlide,
  type LoadedSlide,
} from '#engine/session/lesson/playlistSlides';
import { isPresentedAsOwn } from '#engine/session/state/byHand';
import type { Problem } from '#engine/session/state/state';
import type { PageSession } from '../pageSession.ts';
import type { ScenarioLoadResult } from '../scenarios/loadScenario.ts';
import { createPlace } from '../url/place.ts';
import { createDeck } from './lessonDecks.ts';
import { toTextSlide } from './playlistFigures.ts';

/** Loading, presenting and saving playlists. */

type PlaylistLoadResult = { readonly programme: LoadedPlaylist } | { readonly problem: Problem };
type LoadScenario = (id: string) => Promise<ScenarioLoadResult>;

/**
 * Parses the untrusted text of a playlist file, and loads its scenarios and slides. On failure it
 * returns a problem with the location and reason of the error.
 */
export async function loadPlaylist(text: string, load: LoadScenario): Promise<PlaylistLoadResult> {
  const decoded = decodePlaylist(text);
  if (!decoded.ok) return toPlaylistProblem(decoded.pointer, decoded.reason);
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
        return toPlaylistProblem(
          `/beats/${i}`,
          `expected at most ${MAX_PLAYLIST_SLIDES} slides in all`,
        );
    }
  } catch (error) {
    if (error instanceof ParseError) return toPlaylistProblem(error.pointer, error.reason);
    throw error;
  }
  return { programme: { title, slides } };
}

/**
 * Returns the slides that one entry of a playlist file refers to, such as all slides of a lesson.
 * Throws a `ParseError` if they do not exist.
 */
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
  // The tour has no title or recap that could be named alone.
  if (!version || (entry.only && !lesson))
    throw new ParseError(
      `${pointer}/lesson`,
      `expected a course lesson such as "${COURSE_LESSONS[0]?.id}", found "${entry.lesson.slice(0, 80)}"`,
    );
  if (entry.only && lesson)
    return [entry.only === 'title' ? getLessonTitleSlide(lesson) : getLessonRecapSlide(lesson)];
  const scenarios = version.scenarios.map((id) => getScenario(id, `${pointer}/lesson`));
  return createDeck(version, await Promise.all(scenarios)).slides;
}

export const toPlaylistProblem = (pointer: string, reason: string): { problem: Problem } => ({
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
 * Switches the open lesson to the version that the scenario id in an embed's URL names, if that is
 * not the version already loaded.
 */
export async function enterNamedDeck(session: PageSession): Promise<void> {
  const deck = session.order.getState();
  const { scenarioId } = session.store.getState();
  const lesson = findLesson(deck?.lesson);
  const version = scenarioId !== null && findNamedVersion(scenarioId);
  if (!deck || !lesson || !version || version.id === deck.lesson) return;
  const scenarios = version.scenarios.map((id) => loadSharedScenario(session, deck, id));
  session.order.setState(createDeck(version, await Promise.all(scenarios)), true);
}

/**
 * Loads a scenario for use in a playlist. If the playlist already has that scenario, the same
 * object is reused, so that added slides continue the same run.
 */
export async function loadSharedScenario(
  { scenarios }: PageSession,
  { slides }: LoadedPlaylist,
  id: string,
): Promise<Scenario> {
  const known = slides.filter(isRunSlide).find((one) => one.id === id);
  const loaded = known ?? (await scenarios.load(id));
  if ('problem' in loaded) throw new Error(loaded.problem.reason);
  return withSlideStepping(loaded.scenario);
}

/**
 * Returns the scenario, changed if necessary so that it advances slide by slide rather than event
 * by event. Every scenario in a playlist must advance that way.
 */
export function withSlideStepping(scenario: Scenario): Scenario {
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

/**
 * Returns the slides that *Present* shows: the active playlist, or else the open scenario's slides.
 * The user's own run has no slides, because it is presented phase by phase.
 */
export function getPresentedPlaylist({ order, store }: PageSession): LoadedPlaylist {
  const { scenario, scenarioId } = store.getState();
  const slides = isPresentedAsOwn(store.getState()) ? [] : getScenarioSlides(scenario, scenarioId);
  return order.getState() ?? { title: scenario.title, slides };
}

/**
 * Whether the scenario is identical to the bundled scenario with this id. If its seed or protocol
 * was changed, a playlist cannot refer to it by id and has to include it in full.
 */
async function isUnmodified(scenario: Scenario, id: string, load: LoadScenario): Promise<boolean> {
  const loaded = await load(id);
  return 'scenario' in loaded && digestScenario(loaded.scenario) === digestScenario(scenario);
}

export const activate = ({ title, slides }: LoadedPlaylist, at: number): ActivePlaylist => ({
  title,
  slides,
  at,
  file: serializePlaylist({ title, slides }),
});

/** Presents the playlist from its first slide. */
export function startPlaylist(
  session: PageSession,
  playlist: LoadedPlaylist,
  excerptOf?: ActivePlaylist['excerptOf'],
): void {
  session.order.setState({ ...activate(playlist, 0), ...(excerptOf && { excerptOf }) }, true);
  session.imported.setState(null, true);
  session.layout.setState({ view: 'stage' });
  session.lessonPlayer.goToSlide(0);
}

/**
 * Opens the text of a playlist file in the presentation. If the playlist is invalid, the error is
 * reported and the current run stays open.
 */
export const openPlaylistText = ({ screens }: PageSession, file: string): Promise<void> =>
  screens.goTo(createPlace({ view: 'stage', deck: { file, at: 0, isForeign: true } }));
