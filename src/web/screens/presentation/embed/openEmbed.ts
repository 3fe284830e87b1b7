import type { LoadedPlaylist } from '#engine/session/lesson/playlistPlayer';
import { isRunSlide } from '#engine/session/lesson/playlistSlides';
import type { Problem } from '#engine/session/state/state';
import {
  enterNamedDeck,
  getCurrentPlaylist,
  startPlaylist,
} from '../../../services/course/playlists.ts';
import type { PageSession } from '../../../services/pageSession.ts';
import { parseSlideRange } from '../../../services/url/embedOptions.ts';

/**
 * Sets up a newly opened page as an embed, limited to the requested slides.
 * @param range the `slides` option from the URL
 * @returns the problem if nothing can be shown, or else null
 */
export async function openEmbed(page: PageSession, range: string | null): Promise<Problem | null> {
  const { problem } = page.store.getState();
  // A full page falls back to another scenario, which an embed must not show.
  if (problem && !problem.broken) return problem;
  page.layout.setState({ embeddedIn: 'page' });

  if (page.layout.getState().view !== 'stage')
    return range === null ? null : toRangeProblem(range, 'The sandbox has no slides.');

  await enterNamedDeck(page);
  const playlist = await getCurrentPlaylist(page);
  const slides = selectSlides(page, playlist, range);
  if (typeof slides === 'string') return toRangeProblem(range ?? '', slides);
  const [first] = slides;
  if (!first) return null;
  const excerptOf = { deck: page.order.getState(), offset: playlist.slides.indexOf(first) };
  startPlaylist(page, { title: playlist.title, slides }, excerptOf);
  return null;
}

/**
 * Returns the slides that an embed should show, or an error message if the range in `text` is
 * invalid. Without a range it normally returns all slides. However, a course lesson can consist of
 * several scenarios. If the embed names a later one, such as the lesson's exercise, only that
 * scenario's slides are returned.
 */
function selectSlides(
  { order, store }: PageSession,
  { slides }: LoadedPlaylist,
  text: string | null,
): LoadedPlaylist['slides'] | string {
  if (text !== null) {
    const range = parseSlideRange(text, slides.length);
    return typeof range === 'string' ? range : slides.slice(range[0] - 1, range[1]);
  }
  const lesson = order.getState()?.lesson;
  const { scenarioId } = store.getState();
  if (!lesson || lesson === scenarioId) return slides;
  return slides.filter((slide) => isRunSlide(slide) && slide.id === scenarioId);
}

const toRangeProblem = (range: string, reason: string): Problem => ({
  title: 'These slides cannot be shown',
  reason: `The address has “slides=${range.slice(0, 40)}”. ${reason}`,
});
