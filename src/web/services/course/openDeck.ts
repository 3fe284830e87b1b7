import { findNamedVersion } from '#engine/scenario/course/course';
import { decodePlaylist } from '#engine/scenario/format/playlist';
import { getDefaultSteppingMode } from '#engine/scenario/runKinds';
import { digestScenario } from '#engine/scenario/sharing/digests';
import { decodePlaylistLink } from '#engine/scenario/sharing/link/playlistLink';
import type { ActivePlaylist } from '#engine/session/lesson/playlistPlayer';
import { getRunSlideAt, isRunSlide } from '#engine/session/lesson/playlistSlides';
import type { SavedPlaylist } from '#engine/session/lesson/savedPlaylist';
import type { Problem } from '#engine/session/state/state';
import type { PageOptions } from '../pageSession.ts';
import { isPlaylistDraft } from '../saving/savedRun.ts';
import type { Enter } from '../url/openPlace.ts';
import type { LinkPlace, PageStores, StoredPlace, WantedDeck } from '../url/place.ts';
import { encodeDeckFile } from './lessonDecks.ts';
import { loadPlaylist, serializePlaylist, toPlaylistProblem } from './playlists.ts';

export type DeckSources = Pick<PageOptions, 'loadScenario' | 'fetchPlaylist'>;

type DeckFile = WantedDeck & SavedPlaylist;

type Failure = { readonly problem: Problem };

/**
 * Returns the file and the slide position of the deck (a lesson or playlist) that a link or stored
 * page state refers to, without loading its slides. Returns null if it refers to no deck, as for a
 * draft of a lesson, or a problem if the playlist cannot be read.
 */
export async function findDeckOfPlace(
  { drafts }: PageStores,
  { fetchPlaylist }: DeckSources,
  place: LinkPlace | StoredPlace,
): Promise<DeckFile | Failure | null> {
  const { order, playlist, scenario, slide } = place;
  const deck = place.kind === 'stored' ? place.deck : null;
  const position = {
    at: deck?.at ?? (slide ?? 1) - 1,
    figureStep: deck?.figureStep ?? place.step ?? 0,
  };
  const draft = place.draft === null ? undefined : drafts.find(place.draft);
  if (draft && !isPlaylistDraft(draft)) return null;
  // After a reload, the tab's own copy counts, whatever another tab has done to the draft.
  const isOwnCopy = place.kind === 'stored' && place.saved && deck?.draftId === place.draft;
  if (draft && !isOwnCopy && draft.text !== deck?.file)
    return { ...position, file: draft.text, draftId: draft.id };
  if (deck?.file !== undefined) return { ...deck, file: deck.file };
  if (order) {
    const decoded = decodePlaylistLink(order);
    if (!decoded.ok) return toPlaylistProblem(decoded.pointer, decoded.reason);
    return { ...position, file: decoded.file, isForeign: true };
  }
  if (playlist)
    return fetchPlaylist(playlist).then(
      (file) => ({ ...position, file, name: playlist, isForeign: true }),
      ({ message }: Error) => toPlaylistProblem('', message),
    );
  const isAsShipped = (place.seed ?? place.protocol ?? place.preemption) === null;
  const version = findNamedVersion(scenario ?? '');
  if (slide === null || !isAsShipped || !version) return null;
  return { ...position, file: encodeDeckFile(version) };
}

/**
 * Opens a deck (a lesson or playlist) at its saved slide, loading its slides first if necessary.
 * @param hasRun whether the run on screen was opened from the same link or stored state. If that
 *   run is already at the wanted slide, its cursor and the user's actions are kept.
 */
export async function openDeck(
  page: PageStores,
  sources: DeckSources,
  wanted: DeckFile | ActivePlaylist,
  hasRun: boolean,
  enter: Enter,
): Promise<void> {
  const { session, order, layout } = page;
  const { run } = session.record.getCurrentRun();
  const deck = 'slides' in wanted ? wanted : await loadDeck(page, sources, wanted, hasRun);
  // The run was shown before the deck had loaded, so the user may have opened another one
  // meanwhile.
  if (hasRun && session.record.getCurrentRun().run !== run) return;
  if ('problem' in deck) return session.notices.report(deck.problem);
  const at = Math.max(0, Math.min(deck.at, deck.slides.length - 1));
  const here = getRunSlideAt(deck.slides, at);
  enter(() => {
    const { scenario, lesson } = session.store.getState();
    order.setState({ ...deck, at }, true);
    const isThere =
      lesson.leftAtSlide !== null ||
      lesson.slide === here?.index ||
      layout.getState().view !== 'stage';
    if (hasRun && here?.scenario === scenario && isThere) return;
    session.lessonPlayer.goToSlide(at);
    if (deck.figureStep) session.lessonPlayer.showFigureStep(deck.figureStep);
  });
}

/**
 * Loads the slides of a deck (a lesson or playlist) from its file. If `hasRun` is true, the slides
 * of the open scenario reuse its scenario object, so that they refer to the run that is already on
 * screen.
 */
async function loadDeck(
  { session, order }: PageStores,
  { loadScenario }: DeckSources,
  { isForeign, ...saved }: DeckFile,
  hasRun: boolean,
): Promise<ActivePlaylist | Failure> {
  const open = order.getState();
  if (hasRun && open?.lesson && open.file === saved.file && !isForeign)
    return { ...open, ...saved };
  const read = await loadPlaylist(saved.file, loadScenario);
  if ('problem' in read) return read;
  const { programme: playlist } = read;
  if (isForeign) saved.file = serializePlaylist(playlist);
  const { scenario } = session.store.getState();
  const digest =
    hasRun && getDefaultSteppingMode(scenario) === 'beats' ? digestScenario(scenario) : null;
  const scenarios = new Set(playlist.slides.filter(isRunSlide).map((slide) => slide.scenario));
  const same = [...scenarios].find((one) => digest !== null && digestScenario(one) === digest);
  const slides = playlist.slides.map((slide) =>
    isRunSlide(slide) && slide.scenario === same ? { ...slide, scenario } : slide,
  );
  const lesson = findDeckId(saved.file);
  return { ...playlist, ...saved, slides, ...(lesson && { lesson }) };
}

/**
 * Returns the id of a lesson if the playlist file consists of just that whole lesson, and otherwise
 * null. Such a file refers to the lesson in a single entry, whereas other playlists are saved slide
 * by slide. It is therefore still recognized after an update renames or rewrites the lesson.
 */
export function findDeckId(file: string): string | null {
  const decoded = decodePlaylist(file);
  const [entry, other] = decoded.ok ? decoded.order.beats : [];
  return entry && !other && 'lesson' in entry && !entry.only ? entry.lesson : null;
}
