import { findLesson } from '#engine/scenario/course/course';
import { isOwnRun, isPuzzle } from '#engine/scenario/runKinds';
import { isRunSlide } from '#engine/session/lesson/playlistSlides';
import type { LivePlace, StoredPlace } from '../url/place.ts';
import { showsRun } from '../url/urlOptions.ts';

type Place = LivePlace | StoredPlace;

/** The places at which the presentation was left. */
export interface WayBack {
  /** The latest slide. */
  readonly slide: Place | null;
  /** The latest slide of a lesson or playlist, which may have linked to the other one. */
  readonly deck: Place | null;
  /** The puzzle that was left last, until the user leaves something other than a lesson. */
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

/** The presentation of an experiment is part of an excursion, and does not count. */
function afterLeavingSlide(wayBack: WayBack, place: LivePlace): WayBack {
  const { view, deck, imported, lesson, scenario } = place;
  // Whoever has gone Home has left the lesson.
  if (view === 'home') return { slide: null, deck: null };
  if (view !== 'stage' || imported) return wayBack;
  if (deck) return { slide: place, deck: place };
  return lesson.slides > 0 && !isOwnRun(scenario) ? { ...wayBack, slide: place } : wayBack;
}

/** The way back to the slide that was presented last. */
export function findWayToSlide({ slide }: WayBack, openId: string | null): WayBackOffer | null {
  if (!slide) return null;
  const number = Math.max(0, slide.deck?.at ?? slide.position?.slide ?? 0) + 1;
  return findWayToLink(slide, openId) ?? { label: `Back to slide ${number}`, place: slide };
}

/** The way back to a slide, if it links to the open scenario. */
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
