import type { LinkError } from '#engine/scenario/sharing/link/codec';
import { type ActivePlaylist, getFigureStep } from '#engine/session/lesson/playlistPlayer';
import { isRunSlide } from '#engine/session/lesson/playlistSlides';
import { getDrawing } from '#engine/session/state/lookBack';
import { encodeEditedLesson, hasWrittenSlides } from '../drafts/editedLesson.ts';
import type { PageSession } from '../pageSession.ts';
import { encodeSharedPlaylist } from './privateParts.ts';
import { formatResume } from './resumeOption.ts';
import { createRunHash } from './urlHash.ts';
import { createHash, getDetailsUrlOptions, getDrawingUrlOptions } from './urlOptions.ts';

export type PlaceLink =
  { readonly ok: true; readonly hash: string; readonly isSingleSlide?: boolean } | LinkError;

/**
 * Whether a shared link opens the lesson at its first slide rather than at the current moment. That
 * is so in the lesson editor, whose links are meant for students.
 */
export const linksToFirstSlide = (page: PageSession): boolean =>
  page.layout.getState().view === 'write' && hasWrittenSlides(page);

/**
 * Encodes a link that opens what is on screen in any copy of Paxoscope. In the lesson editor, the
 * link opens the lesson being written.
 * @param maxLength the length limit for a QR code. If a link with the user's whole playlist would
 *   exceed it, the link contains only the current slide.
 */
export function encodePlaceLink(page: PageSession, maxLength?: number): PlaceLink {
  if (linksToFirstSlide(page)) {
    const lesson = encodeEditedLesson(page);
    return lesson.ok ? { ok: true, hash: createRunHash(lesson.text, 'stage') } : lesson;
  }
  const { view, details } = page.layout.getState();
  const { lesson, selection, eventIndex } = page.store.getState();
  const shown = view === 'stage' ? page.order.getState() : null;
  const { deck, offset } = shown?.excerptOf ?? { deck: shown, offset: 0 };
  const isAtSlide = lesson.isAtSlideStart && lesson.leftAtSlide === null;
  const showsRun = !shown || isRunSlide(shown.slides[shown.at]);
  const options: string[] = [];
  if (showsRun && !(deck && isAtSlide && !selection)) {
    const run = page.sharing.share();
    if (!run.ok) return run;
    options.push(`run=${run.text}`);
  }
  if (!shown || !deck) {
    const sharesEvent = page.record.getSlideEventIndex(lesson.slide - 1) === eventIndex;
    if (isAtSlide && sharesEvent) options.push(`slide=${lesson.slide + 1}`);
    const resume = formatResume(page.store.getState());
    if (resume) options.push(`resume=${resume}`);
    options.push(...getDrawingUrlOptions(getDrawing(page.store.getState())));
    options.push(...getDetailsUrlOptions(view, details));
    const linkView = view === 'stage' || view === 'bench' ? view : 'sandbox';
    return { ok: true, hash: createHash(linkView, options) };
  }
  const step = getFigureStep(shown);
  if (step > 0) options.push(`step=${step}`);
  const at = shown.at + offset;
  const whole = linkToSlide(page, deck, at, options);
  const fits = maxLength === undefined || (whole.ok && whole.hash.length <= maxLength);
  if (fits || deck.lesson || deck.name) return whole;
  const single = linkToSlide(page, { ...deck, slides: deck.slides.slice(at, at + 1) }, 0, options);
  return single.ok ? { ...single, isSingleSlide: true } : single;
}

function linkToSlide(
  page: PageSession,
  { lesson, name, title, slides }: ActivePlaylist,
  at: number,
  options: readonly string[],
): PlaceLink {
  let deck = lesson ? `scenario=${lesson}` : `playlist=${name}`;
  if (!lesson && !name) {
    const link = encodeSharedPlaylist(page, { title, slides });
    if (!link.ok) return link;
    deck = `order=${link.text}`;
  }
  return { ok: true, hash: createHash('stage', [deck, `slide=${at + 1}`, ...options]) };
}
