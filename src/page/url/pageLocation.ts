import type { StoreApi } from 'zustand/vanilla';
import type { Run } from '../../scenario/run';
import type { RunPath } from '../../scenario/sharing/replay';
import type { ActivePlaylist, PlaylistStore } from '../../session/playlist/playlistPlayer';
import type { Session } from '../../session/session';
import type { SessionState } from '../../session/state';
import type { Drafts } from '../drafts/drafts';
import type { LayoutStore, PageLayout } from '../layout';
import type { ImportedContent } from '../pageSession';

/** The stores that determine the page's content. */
export interface PageStores {
  readonly session: Session;
  readonly layout: LayoutStore;
  readonly order: PlaylistStore;
  readonly imported: StoreApi<ImportedContent | null>;
  readonly drafts: Drafts;
}

/** The page state that Back and Forward restore. It holds the run's actions, not its snapshots. */
export interface PageLocation
  extends Pick<SessionState, 'scenario' | 'scenarioId' | 'eventIndex' | 'selection' | 'lesson'> {
  readonly path: RunPath;
  /** Tells whether this run is still the open one. */
  readonly run: Run;
  readonly layout: Pick<PageLayout, 'view' | 'columns' | 'full' | 'practice'>;
  readonly order: ActivePlaylist | null;
  readonly imported: ImportedContent | null;
  readonly draftId: string | null;
}

export function captureLocation({
  session,
  layout,
  order,
  imported,
  drafts,
}: PageStores): PageLocation {
  const { scenario, scenarioId, eventIndex, selection, lesson } = session.store.getState();
  const { view, columns, full, practice } = layout.getState();
  return {
    scenario,
    scenarioId,
    eventIndex,
    selection,
    lesson,
    ...session.record.getCurrentRun(),
    layout: { view, columns, full, practice },
    order: order.getState(),
    imported: imported.getState(),
    draftId: drafts.store.getState().openId,
  };
}

export async function restoreLocation(page: PageStores, pageLocation: PageLocation): Promise<void> {
  const { session, layout, order, imported, drafts } = page;
  const { scenario, scenarioId, path, eventIndex, selection, lesson } = pageLocation;
  imported.setState(pageLocation.imported, true);
  const { view, practice } = pageLocation.layout;
  layout.setState({ view, practice, libraryMode: null });
  // A replay would lose the other branches, and what can be undone.
  if (session.record.getCurrentRun().run !== pageLocation.run)
    await session.openRunPath(scenario, scenarioId, path, eventIndex, selection);
  if (session.store.getState().scenario !== scenario) return;
  await showLatestDraft(drafts, pageLocation.draftId, eventIndex);
  // Several slides can share one event.
  const now = session.store.getState().lesson;
  const isAtSlide = lesson.isAtSlideStart && now.isAtSlideStart && now.leftAtSlide === null;
  if (isAtSlide && now.slide !== lesson.slide) session.lesson.goToSlide(lesson.slide);
  order.setState(pageLocation.order, true);
  layout.setState(pageLocation.layout);
}

/** Opens the stored draft if the run on the screen is an older version of it. */
export async function showLatestDraft(
  drafts: Drafts,
  id: string | null,
  eventIndex: number,
): Promise<void> {
  const { all, openId } = drafts.store.getState();
  if (id !== null && id !== openId && all.some((draft) => draft.id === id))
    await drafts.open(id, eventIndex);
}
