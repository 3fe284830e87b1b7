import { findLesson } from '#engine/scenario/course/course';
import { isOwnRun, isPuzzle } from '#engine/scenario/runKinds';
import { isRunSlide } from '#engine/session/lesson/playlistSlides';
import type { LivePlace, StoredPlace } from '../url/place.ts';
import { showsRun } from '../url/urlOptions.ts';

type Place = LivePlace | StoredPlace;

/**
 * The slides and the puzzle that the user last left, so that the page can offer a button such as
 * *Back to slide 3*.
 */
export interface WayBack {
  /** The slide that was presented most recently, or null. */
  readonly slide: Place | null;
  /**
   * The most recently presented slide that was part of a lesson or playlist. It differs from
   * `slide` if the user followed a link on it to a separate scenario, which was then presented.
   */
  readonly deck: Place | null;
  /**
   * The puzzle that the user left most recently. It stays remembered when the user goes on to a
   * presented lesson or playlist and leaves that again. Leaving any other screen clears it.
   */
  readonly puzzle?: Place;
}

export interface WayBackOffer {
  readonly label: string;
  readonly place: Place;
}

export function afterLeaving({ puzzle, ...slides }: WayBack, place: LivePlace): WayBack {
  const presentsDeck = place.view === 'stage' && place.deck !== null;
  const leavesPuzzle = showsRun(place.view) && !place.deck && isPuzzle(place.scenario);
  if (leavesPuzzle) return { ...slides, puzzle: place };
  return { ...afterLeavingSlide(slides, place), ...(presentsDeck && puzzle && { puzzle }) };
}

/**
 * Updates the slides that the user can return to, after they have left `place`. Presenting an
 * experiment or the user's own run is only a detour, and does not replace the remembered slide.
 */
function afterLeavingSlide(wayBack: WayBack, place: LivePlace): WayBack {
  const { view, deck, imported, lesson, scenario } = place;
  // Whoever has gone Home has left the lesson.
  if (view === 'home') return { slide: null, deck: null };
  if (view !== 'stage' || imported) return wayBack;
  if (deck) return { slide: place, deck: place };
  return lesson.slides > 0 && !isOwnRun(scenario) ? { ...wayBack, slide: place } : wayBack;
}

/**
 * Returns the label and target of the button that goes back to the slide that was presented last,
 * or null if there is no such slide.
 */
export function findWayToSlide({ slide }: WayBack, openId: string | null): WayBackOffer | null {
  if (!slide) return null;
  const number = Math.max(0, slide.deck?.at ?? slide.position?.slide ?? 0) + 1;
  return findWayToLink(slide, openId) ?? { label: `Back to slide ${number}`, place: slide };
}

/**
 * Returns the label and target of a *Back to lesson* button, if the slide at `place` has a link to
 * the open scenario `openId`. Otherwise returns null.
 */
export function findWayToLink(place: Place | null, openId: string | null): WayBackOffer | null {
  const deck = place?.deck;
  if (!deck || !('slides' in deck) || openId === null) return null;
  const slide = deck.slides[deck.at];
  if (!slide || isRunSlide(slide)) return null;
  const related = findLesson(slide.lesson)?.related ?? [];
  if (!related.includes(openId) && !slide.text.includes(`(#scenario=${openId})`)) return null;
  const lesson = findLesson(deck.lesson);
  return { label: lesson ? `Back to lesson ${lesson.number}` : 'Back to the playlist', place };
}
