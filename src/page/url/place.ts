import type { StoreApi } from 'zustand/vanilla';
import type { Run } from '../../scenario/run';
import type { RunPath } from '../../scenario/sharing/replay';
import type { ActivePlaylist, PlaylistStore } from '../../session/playlist/playlistPlayer';
import type { SavedPlaylist } from '../../session/playlist/savedPlaylist';
import type { Session } from '../../session/session';
import type { CaptionTopic, SessionState } from '../../session/state';
import type { Drafts } from '../drafts/drafts';
import type { LayoutStore } from '../layout';
import type { ImportedContent } from '../pageSession';
import { parseUrlOptions, type UrlOptions } from './urlHash';

/** The stores that determine the page's content. */
export interface PageStores {
  readonly session: Session;
  readonly layout: LayoutStore;
  readonly order: PlaylistStore;
  readonly imported: StoreApi<ImportedContent | null>;
  readonly drafts: Drafts;
}

/**
 * A screen and its content: a deck and slide, a run and event, or a draft. Every link is a place.
 * Storage and the history add what is too large for a link, and `openPlace` opens them all.
 */
export interface Place extends UrlOptions {
  readonly deck?: SavedPlaylist | ActivePlaylist | null;
  readonly position?: RunPosition | null;
  /** Set while the page that captured the place is open. */
  readonly live?: LiveRun;
}

/** What the event index leaves open: several slides and captions can share one event. */
export interface RunPosition {
  readonly slide: number;
  readonly caption: CaptionTopic;
}

/** It holds the run's actions, not its snapshots. */
export interface LiveRun
  extends Pick<SessionState, 'scenario' | 'scenarioId' | 'eventIndex' | 'selection' | 'lesson'> {
  readonly path: RunPath;
  /** Tells whether this run is still the open one. */
  readonly run: Run;
  readonly imported: ImportedContent | null;
}

export const createPlace = (options: Partial<Place>): Place => ({
  ...parseUrlOptions(''),
  ...options,
});

export function capturePlace({ session, layout, order, imported, drafts }: PageStores): Place {
  const state = session.store.getState();
  const { scenario, scenarioId, eventIndex, selection, lesson } = state;
  const { view, columns, full, practice } = layout.getState();
  return createPlace({
    view,
    regions: columns,
    full,
    ...practice,
    draft: drafts.store.getState().openId,
    deck: order.getState(),
    position: getRunPosition(state),
    live: {
      scenario,
      scenarioId,
      eventIndex,
      selection,
      lesson,
      ...session.record.getCurrentRun(),
      imported: imported.getState(),
    },
  });
}

export const getRunPosition = ({ lesson, captionTopic, autoplay }: SessionState): RunPosition => ({
  slide: lesson.slide,
  caption: autoplay === 'waiting' ? 'outcome' : captionTopic,
});

/** A place as a history entry stores it. */
export interface Bookmark {
  /** A URL that opens the content; null if there is no such URL. */
  readonly reopen: string | null;
  readonly deck?: SavedPlaylist | null;
  readonly position?: RunPosition | null;
}

/** Null if the content was only in memory. */
export function toPlace({ reopen, deck = null, position = null }: Bookmark): Place | null {
  if (reopen === null && deck === null) return null;
  return { ...parseUrlOptions(reopen ?? '#view=stage'), deck, position };
}
