import type { ActivePlaylist, PlaylistStore } from '#engine/session/lesson/playlistPlayer';
import type { Session } from '#engine/session/session';
import type { LayoutStore } from '../layout.ts';
import { findEntry, parseProgress, recordEntry, recordMilestone } from './courseProgress.ts';
import { savePlaylistToContinue } from './playlistProgress.ts';
import { listTickedSections, type TickedSection } from './sectionTicks.ts';

/**
 * Progress counts what was done, so only Next ticks a section or moves the reader's place. A jump to
 * another slide, or a look at a lesson in the sandbox, does neither.
 * @param hasDraft whether a playlist's draft is still stored. The progress must not get a copy of a deleted one.
 */
export function trackLessonProgress(
  { store, exercise, lessonPlayer }: Session,
  playlist: PlaylistStore,
  layout: LayoutStore,
  hasDraft: (id: string) => boolean,
): void {
  const isDeleted = (deck: ActivePlaylist | null) => deck?.draftId && !hasDraft(deck.draftId);
  const isPresenting = (): boolean => layout.getState().view === 'stage';
  exercise.onSolved(() => {
    const { scenarioId } = store.getState();
    if (scenarioId !== null) recordMilestone('solved', scenarioId);
  });
  lessonPlayer.onNext((deck, to) => {
    if (deck.lesson && isPresenting() && !isAtRecap(deck)) recordNext(deck, deck.lesson, to);
  });
  playlist.subscribe((deck) => isDeleted(deck) || recordShown(deck, isPresenting()));
  layout.subscribe(({ view }, before) => {
    const deck = playlist.getState();
    if (view === 'home' && before.view === 'stage' && !isDeleted(deck)) recordLeaving(deck);
  });
}

const isAtRecap = ({ at, slides }: ActivePlaylist): boolean => at === slides.length - 1;

/** A lesson is started once its title slide is left. A playlist continues from any slide but its last. */
function recordShown(deck: ActivePlaylist | null, isPresented: boolean): void {
  if (!deck || deck.at === 0) return;
  if (isPresented) savePlaylistToContinue(deck.lesson || isAtRecap(deck) ? null : deck);
  if (deck.lesson) recordMilestone('started', deck.lesson);
}

/** @param to the index of the slide that Next leads to, which is the current one before a question */
function recordNext(deck: ActivePlaylist, id: string, to: number): void {
  const hasLeftSlide = to > deck.at;
  const sections = listTickedSections(deck, parseProgress()).map((section) => {
    const isCompleted = hasLeftSlide && section.lastSlide === deck.at + 1;
    return isCompleted && section.kind === 'topic' ? { ...section, isTicked: true } : section;
  });
  const firstUnread = sections.find(({ kind, isTicked }) => kind === 'topic' && !isTicked);
  if (!firstUnread) recordMilestone('finished', id);

  const read = sections.filter(({ isTicked }) => isTicked);
  const reachesRecap = to === deck.slides.length - 1;
  if (!reachesRecap) savePlace(id, to, read);
  // A reader who has skipped a section continues there.
  else if (firstUnread) savePlace(id, firstUnread.slide - 1, read);
  else savePlace(id, 'end', [...read, ...sections.filter(({ kind }) => kind === 'recap')]);
}

/**
 * The lesson that the reader leaves for the map becomes the one to continue. If it has no place yet,
 * as after a link to one of its slides, the slide on the screen becomes its place.
 */
function recordLeaving(deck: ActivePlaylist | null): void {
  recordShown(deck, true);
  if (!deck?.lesson || deck.at === 0 || isAtRecap(deck)) return;
  const saved = parseProgress();
  const read = listTickedSections(deck, saved).filter(({ isTicked }) => isTicked);
  savePlace(deck.lesson, findEntry(saved, 'at', deck.lesson) ?? deck.at, read);
}

/** The ticks are stored even if there are none, since a place without them is an earlier release's. */
function savePlace(id: string, place: number | string, read: readonly TickedSection[]): void {
  const firstSlides = new Set(read.map(({ slide }) => slide));
  recordEntry('read', id, [...firstSlides].join());
  recordEntry('at', id, String(place));
}
