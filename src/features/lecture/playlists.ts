import type { ScenarioLoadResult } from '../../page/loadScenario';
import type { PageSession } from '../../page/pageSession';
import type { Scenario } from '../../scenario/format';
import {
  decodePlaylist,
  encodePlaylist,
  type Playlist,
  type PlaylistSlide,
} from '../../scenario/format/playlist';
import { findScenarioError } from '../../scenario/run';
import { digestScenario } from '../../scenario/sharing/digests';
import { decodePlaylistLink } from '../../scenario/sharing/link/playlistLink';
import { getDefaultSteppingMode, getSlides } from '../../session/slides';
import type { Problem } from '../../session/state';
import type { LoadedPlaylist, LoadedSlide, SavedPlaylist } from './playlistPlayer';

/** Loading, editing and saving playlists. */

type PlaylistLoadResult = { readonly programme: LoadedPlaylist } | { readonly problem: Problem };
type LoadScenario = (id: string) => Promise<ScenarioLoadResult>;

/** The text is untrusted. A problem gives the location and reason of the error. */
export async function loadPlaylist(text: string, load: LoadScenario): Promise<PlaylistLoadResult> {
  const decoded = decodePlaylist(text);
  if (!decoded.ok) return toProblem(decoded.pointer, decoded.reason);
  const { title, beats: slides } = decoded.order;
  const known = new Map<string | Scenario, ScenarioLoadResult>();
  const resolved: LoadedSlide[] = [];
  for (const [i, { scenario, beat: slide, notes }] of slides.entries()) {
    const loaded = known.get(scenario) ?? (await scenarioOf(scenario, load));
    known.set(scenario, loaded);
    if ('problem' in loaded)
      return toProblem(`/beats/${i}/scenario${loaded.problem.title}`, loaded.problem.reason);
    const last = getSlides(loaded.scenario).length;
    if (slide > last)
      return toProblem(`/beats/${i}/beat`, tooFar(loaded.scenario.title, last, slide));
    resolved.push({
      scenario: loaded.scenario,
      id: typeof scenario === 'string' ? scenario : null,
      beat: slide - 1,
      ...(notes === undefined ? {} : { notes }),
    });
  }
  return { programme: { title, beats: resolved } };
}

const toProblem = (pointer: string, reason: string): { problem: Problem } => ({
  problem: {
    title: 'This playlist cannot be opened',
    reason: pointer ? `${pointer}: ${reason}` : reason,
  },
});

const tooFar = (title: string, last: number, slide: number) =>
  last === 0
    ? `“${title}” has no slides`
    : `expected a beat of “${title}”, 1 to ${last}, found ${slide}`;

/** On failure, the problem's title holds the JSON pointer within the scenario. */
async function scenarioOf(
  written: PlaylistSlide['scenario'],
  load: LoadScenario,
): Promise<ScenarioLoadResult> {
  if (typeof written !== 'string') {
    const error = findScenarioError(written);
    return error
      ? { problem: { title: error.pointer, reason: error.reason } }
      : { scenario: withSlideStepping(written) };
  }
  const loaded = await load(written);
  if ('scenario' in loaded) return { scenario: withSlideStepping(loaded.scenario) };
  return { problem: { title: '', reason: `there is no scenario "${written.slice(0, 80)}" here` } };
}

/** All slides of a bundled lesson. Reuses the scenario object if the playlist already has it. */
export async function loadLessonSlides(
  { scenarios }: PageSession,
  { beats: slides }: LoadedPlaylist,
  id: string,
): Promise<readonly LoadedSlide[]> {
  const resolved = slides.find((one) => one.id === id)?.scenario;
  const loaded = resolved ? { scenario: resolved } : await scenarioOf(id, scenarios.load);
  if ('problem' in loaded) return [];
  const { scenario } = loaded;
  return getSlides(scenario).map((_, slide) => ({ scenario, id, beat: slide }));
}

/** In a playlist every scenario is stepped by slides, whatever its own setting. */
function withSlideStepping(scenario: Scenario): Scenario {
  if (getDefaultSteppingMode(scenario) === 'beats') return scenario;
  return { ...scenario, playback: { speed: 0.1, ...scenario.playback, step: 'beats' } };
}

export function serializePlaylist({ title, beats: slides }: LoadedPlaylist): string {
  const order: Playlist = {
    title,
    beats: slides.map(({ scenario, id, beat: slide, notes }) => ({
      scenario: id ?? scenario,
      beat: slide + 1,
      ...(notes === undefined ? {} : { notes }),
    })),
  };
  return encodePlaylist(order);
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
  return {
    title: scenario.title,
    beats: getSlides(scenario).map((_, slide) => ({ scenario, id, beat: slide })),
  };
}

/** A scenario with a changed seed or protocol has to be written out in full. */
async function isUnmodified(scenario: Scenario, id: string, load: LoadScenario): Promise<boolean> {
  const loaded = await load(id);
  return 'scenario' in loaded && digestScenario(loaded.scenario) === digestScenario(scenario);
}

/** Presents the playlist from the slide at index `at`. */
export function startPlaylist(session: PageSession, playlist: LoadedPlaylist, at = 0): void {
  session.order.setState({ ...playlist, at, file: serializePlaylist(playlist) }, true);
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
  const here = current ? current.beats[was] : { scenario, beat: was };
  const there = playlist.beats.findIndex((one) => isSameSlide(one, here));
  const at = there < 0 ? Math.min(was, playlist.beats.length - 1) : there;
  order.setState({ ...playlist, at, file: serializePlaylist(playlist) }, true);
  if (there < 0) lessonPlayer.goToSlide(at);
}

const isSameSlide = (
  one: LoadedSlide,
  other: Pick<LoadedSlide, 'scenario' | 'beat'> | undefined,
): boolean => one.scenario === other?.scenario && one.beat === other.beat;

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
  { file, at }: SavedPlaylist,
): Promise<boolean> {
  const read = await loadPlaylist(file, session.scenarios.load);
  if ('problem' in read) return false;
  const { scenario, lesson } = session.store.getState();
  const digest = getDefaultSteppingMode(scenario) === 'beats' ? digestScenario(scenario) : null;
  const slides = read.programme.beats.map((one) =>
    digestScenario(one.scenario) === digest ? { ...one, scenario } : one,
  );
  const here = slides[at];
  session.order.setState({ ...read.programme, beats: slides, file, at }, true);
  // Preserves a what-if and any actions taken in the sandbox.
  const isThere =
    here?.scenario === scenario && (lesson.leftAtSlide !== null || lesson.slide === here.beat);
  if (!isThere) session.lessonPlayer.goToSlide(at);
  return true;
}
