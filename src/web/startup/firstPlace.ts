import type { PageView } from '../services/layout.ts';
import type { PageOptions } from '../services/pageSession.ts';
import { findRunOfTabState } from '../services/saving/tabState.ts';
import { getInitialView, isBareUrl } from '../services/url/initialView.ts';
import { getEntryPlace } from '../services/url/navigation.ts';
import { createSavedRunPlace, type LinkPlace, type StoredPlace } from '../services/url/place.ts';
import { asksForRun } from '../services/url/urlOptions.ts';

export interface FirstPlace {
  readonly place: LinkPlace | StoredPlace;
  /** The screen to download first. */
  readonly view: PageView;
  /**
   * The same value as `place` if that was restored from a tab's saved state, and otherwise null.
   */
  readonly restored: StoredPlace | null;
}

/**
 * Decides what the page opens at start-up. That is the run in the tab's saved state, unless the URL
 * asks for something else.
 */
export function findFirstPlace(options: PageOptions): FirstPlace {
  const { link, tabState, playlistStorage, layoutStorage, history, saving } = options;
  const text = tabState.load(asksForRun(link));
  const deck = playlistStorage?.load() ?? null;
  const found = text === null ? null : findRunOfTabState(text, saving.storage, deck?.draftId);
  // A run that is not stored yet may still be open in another tab, under the same id.
  const isCopy = found?.revision === null && history.entry() === null;
  const saved = isCopy ? { ...found, id: saving.newId() } : found;
  const lastView = layoutStorage?.loadView() ?? null;
  const view = getInitialView({ link, hasSavedSession: saved !== null, lastView });
  if (saved === null) {
    const entry = history.entry();
    const place = (entry?.deck && getEntryPlace(link, entry)) || { ...link, kind: 'link' };
    return { place, view, restored: null };
  }
  const { run, position, picture, round } = createSavedRunPlace(saved, view);
  const place: StoredPlace = {
    ...link,
    ...(isBareUrl(link) && { picture, round }),
    kind: 'stored',
    view,
    slide: null,
    step: null,
    run,
    deck,
    position,
    saved,
    // Someone who left off in the course returns to it, also in a new tab.
    presentsDeck: !link.view && !lastView,
  };
  return { place, view, restored: place };
}
