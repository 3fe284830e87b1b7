/*
 * Keeps the speaker notes and solutions that the user wrote out of anything that is shared, unless
 * the user asks to include them.
 */

import { getDraftSlides } from '#engine/history/lessonDraft';
import { withoutPrivateParts } from '#engine/scenario/exercise/homework';
import type { EncodedLink } from '#engine/scenario/sharing/link/codec';
import { encodePlaylistLink } from '#engine/scenario/sharing/link/playlistLink';
import type { LoadedPlaylist } from '#engine/session/lesson/playlistPlayer';
import { isRunSlide, type LoadedSlide } from '#engine/session/lesson/playlistSlides';
import { listBundledTexts } from '../course/playlistFigures.ts';
import { getPresentedPlaylist, serializePlaylist } from '../course/playlists.ts';
import { hasWrittenSlides } from '../drafts/editedLesson.ts';
import type { PageSession } from '../pageSession.ts';
import { WITHHELD_SOLUTION } from './runLinks.ts';

/**
 * Whether the open slides belong to a lesson or playlist that is bundled with the app, so that
 * their speaker notes are public.
 */
export function hasBundledSlides(page: PageSession): boolean {
  if (hasWrittenSlides(page)) return false;
  const order = page.order.getState();
  if (order) return order.lesson !== undefined || order.name !== undefined;
  return page.store.getState().scenarioId !== null && getPresentedPlaylist(page).slides.length > 0;
}

/**
 * Whether the open content has speaker notes or a solution that the user wrote. Those are shared
 * only if the user asks for that.
 */
export function hasPrivateParts(page: PageSession): boolean {
  if (hasBundledSlides(page)) return false;
  const { scenario, scenarioId } = page.store.getState();
  const isWritten = hasWrittenSlides(page);
  const drafted = isWritten
    ? getDraftSlides(page.draft.getState(), page.record.getCaptionedBranch())
    : [];
  const isOwnScenario = isWritten || scenarioId === null;
  return (
    page.sharing.playsSolution() ||
    drafted.some(({ notes }) => notes) ||
    (isOwnScenario && withoutPrivateParts(scenario) !== scenario) ||
    (page.order.getState()?.slides ?? []).some((slide) => toPublicSlide(slide) !== slide)
  );
}

/** Whether speaker notes are included when the open slides are shared. */
const sharesNotes = (page: PageSession): boolean =>
  hasBundledSlides(page) || page.sharing.includesPrivateParts.getState();

/**
 * Returns the playlist to put into a link or an embed. The user's speaker notes and solutions are
 * removed, unless the user has chosen to include them.
 */
export function toSharedPlaylist(page: PageSession, playlist: LoadedPlaylist): LoadedPlaylist {
  if (sharesNotes(page)) return playlist;
  return { title: playlist.title, slides: playlist.slides.map(toPublicSlide) };
}

/** Encodes a playlist as link text, without anything that the user has chosen not to share. */
export const encodeSharedPlaylist = (page: PageSession, playlist: LoadedPlaylist): EncodedLink =>
  page.sharing.withholdsLesson()
    ? WITHHELD_SOLUTION
    : encodePlaylistLink(serializePlaylist(toSharedPlaylist(page, playlist)));

/**
 * Returns a slide without the user's speaker notes and solution, or the same object if it has
 * neither. A bundled scenario is left unchanged, because a link refers to it only by its id.
 */
function toPublicSlide(slide: LoadedSlide): LoadedSlide {
  const { notes, ...rest } = slide;
  // A course lesson's text slide brings its notes along into the user's playlist.
  const isPublic = notes === undefined || listBundledTexts().some((text) => text.notes === notes);
  const bare = isPublic ? slide : rest;
  if (!isRunSlide(bare) || bare.id !== null) return bare;
  const scenario = withoutPrivateParts(bare.scenario);
  return scenario === bare.scenario ? bare : { ...bare, scenario };
}

/**
 * Returns the sentence to add to the notification that a link was copied, which says whether the
 * link includes speaker notes and solutions. It is empty if there are none.
 */
export function describePrivateParts(page: PageSession): string {
  if (!hasPrivateParts(page)) return '';
  return sharesNotes(page)
    ? 'It includes your speaker notes and solutions.'
    : 'It leaves out speaker notes and solutions. Share can include them.';
}
