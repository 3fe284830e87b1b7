import type { PageView } from '../page/layout';
import type { PageOptions } from '../page/pageSession';
import { getInitialView } from '../page/url/initialView';
import { getEntryPlace } from '../page/url/navigation';
import type { PageStores, Place } from '../page/url/place';
import { hasContentOption, opensNewSandbox, showsRun } from '../page/url/urlOptions';

export interface FirstPlace {
  readonly place: Place;
  /** The screen to download first. */
  readonly view: PageView;
  /** Whether the place is a saved session. */
  readonly isRestored: boolean;
  /** Whether neither the URL nor this tab has chosen the view. */
  readonly isViewGuessed: boolean;
}

/** Where the page starts: at its saved session, unless the URL asks for something else. */
export function findFirstPlace(options: PageOptions): FirstPlace {
  const { link, lastSession, playlistStorage, layoutStorage, history } = options;
  const run = lastSession.load(
    hasContentOption(link) || opensNewSandbox(link) || link.protocol !== null,
  );
  const lastView = layoutStorage?.loadView() ?? null;
  const view = getInitialView({ link, hasSavedSession: run !== null, lastView });
  const start = { view, isRestored: run !== null, isViewGuessed: !link.view && !lastView };
  if (run === null) {
    const entry = history.entry();
    return { ...start, place: (entry?.deck && getEntryPlace(link, entry)) || link };
  }
  const deck = playlistStorage?.load() ?? null;
  const position = lastSession.loadPosition?.(run) ?? null;
  return { ...start, place: { ...link, view, slide: null, step: null, run, deck, position } };
}

/** Opens the first place, and adds what only a new page does: autoplay and the notice of a restore. */
export async function openFirstPlace(
  { session, layout, order }: PageStores,
  { link, lastSession, prepare }: PageOptions,
  { place, view, isRestored, isViewGuessed }: FirstPlace,
  open: (place: Place) => Promise<void>,
): Promise<void> {
  const { store, notices, playback } = session;
  // Someone who left off in the course returns to it, also in a new tab. The page may render
  // during the replay, so the view changes as soon as the lesson is known.
  const stopWatching = order.subscribe((deck) => {
    if (!deck || !isRestored || !isViewGuessed) return;
    stopWatching();
    prepare?.('stage');
    layout.setState({ view: 'stage' });
  });
  await open(place).finally(stopWatching);
  const { problem, lesson } = store.getState();
  if (!isRestored) {
    // In the sandbox, a link to a scenario opens before the events of its first slide.
    const isBare =
      place === link && link.scenario !== null && !(link.run ?? link.draft ?? link.slide);
    if (isBare && (view === 'bench' || view === 'sandbox') && lesson.stepping === 'beats')
      playback.goToStart();
    // A shared run stands where it was left, and a lesson waits for its presenter.
    const waits = link.paused || link.run || link.draft || lesson.stepping === 'beats';
    if (!waits && view !== 'stage' && view !== 'sandbox' && showsRun(view)) playback.play();
  } else if (problem)
    notices.report({ ...problem, title: 'Your last session could not be fully restored' });
  else {
    // From now on the session belongs to this tab.
    lastSession.save(place.run, place.position ?? undefined);
    // A reload in the presentation needs no notice, since the lesson simply continues.
    if (layout.getState().view === 'bench')
      notices.showToast('Your last session was restored. To start over, open Share….');
  }
}
