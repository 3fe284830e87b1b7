/* Speaker notes and solutions that the user wrote leave the page only on request. */

import { getDraftSlides } from '#engine/history/lessonDraft';
import { withoutPrivateParts } from '#engine/scenario/exercise/homework';
import type { LoadedPlaylist } from '#engine/session/lesson/playlistPlayer';
import { isRunSlide, type LoadedSlide } from '#engine/session/lesson/playlistSlides';
import { listBundledTexts } from '../course/playlistFigures.ts';
import { getPresentedPlaylist } from '../course/playlists.ts';
import { hasWrittenSlides } from '../drafts/editedLesson.ts';
import type { PageSession } from '../pageSession.ts';

/** Whether the slides are a lesson or a playlist that comes with the page, whose notes are public. */
export function hasBundledSlides(page: PageSession): boolean {
  if (hasWrittenSlides(page)) return false;
  const order = page.order.getState();
  if (order) return order.lesson !== undefined || order.name !== undefined;
  return page.store.getState().scenarioId !== null && getPresentedPlaylist(page).slides.length > 0;
}

/** Whether what is open has speaker notes or a solution that would not leave unasked. */
export function hasPrivateParts(page: PageSession): boolean {
  if (hasBundledSlides(page)) return false;
  const { scenario, scenarioId } = page.store.getState();
  const isWritten = hasWrittenSlides(page);
  const drafted = isWritten
    ? getDraftSlides(page.draft.getState(), page.record.getCaptionedBranch())
    : [];
  const isOwnScenario = isWritten || scenarioId === null;
  return (
    drafted.some(({ notes }) => notes) ||
    (isOwnScenario && withoutPrivateParts(scenario) !== scenario) ||
    (page.order.getState()?.slides ?? []).some((slide) => toPublicSlide(slide) !== slide)
  );
}

/** Whether the notes of the slides go with them. */
const sharesNotes = (page: PageSession): boolean =>
  hasBundledSlides(page) || page.sharing.includesPrivateParts.getState();

/** The playlist as links and embeds carry it. */
export function toSharedPlaylist(page: PageSession, playlist: LoadedPlaylist): LoadedPlaylist {
  if (sharesNotes(page)) return playlist;
  return { title: playlist.title, slides: playlist.slides.map(toPublicSlide) };
}

/** Returns the same slide if it has nothing private. A bundled scenario is named by its id, and stays whole. */
function toPublicSlide(slide: LoadedSlide): LoadedSlide {
  const { notes, ...rest } = slide;
  // A course lesson's text slide brings its notes along into the user's playlist.
  const isPublic = notes === undefined || listBundledTexts().some((text) => text.notes === notes);
  const bare = isPublic ? slide : rest;
  if (!isRunSlide(bare) || bare.id !== null) return bare;
  const scenario = withoutPrivateParts(bare.scenario);
  return scenario === bare.scenario ? bare : { ...bare, scenario };
}

/** What to add to the news that a link was copied. Empty if there is nothing private. */
export function describePrivateParts(page: PageSession): string {
  if (!hasPrivateParts(page)) return '';
  return sharesNotes(page)
    ? 'It includes your speaker notes and solutions.'
    : 'It leaves out speaker notes and solutions. Share can include them.';
}
