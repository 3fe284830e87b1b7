import type { StoreApi } from 'zustand/vanilla';
import type { Course } from '../../scenarios/share/replay';
import type { Session } from '../session/session';
import type { SessionState } from '../session/state';
import type { Drafts } from './drafts';
import type { OrderStore, RunningOrder } from './inOrder';
import type { Layout, LayoutStore } from './layout';
import type { Elsewhere } from './pageSession';

/** The stores that together say what is on the screen. */
export interface PlaceHolder {
  readonly session: Session;
  readonly layout: LayoutStore;
  readonly order: OrderStore;
  readonly foreign: StoreApi<Elsewhere | null>;
  readonly drafts: Drafts;
}

/** Where the user was: what Back and Forward return to. It holds the actions of the run, not its snapshots. */
export interface Place
  extends Pick<SessionState, 'scenario' | 'scenarioId' | 'depth' | 'selection' | 'story'> {
  readonly course: Course;
  readonly layout: Pick<Layout, 'view' | 'columns' | 'full'>;
  readonly order: RunningOrder | null;
  readonly foreign: Elsewhere | null;
  readonly draftId: string | null;
}

export function capturePlace({ session, layout, order, foreign, drafts }: PlaceHolder): Place {
  const { scenario, scenarioId, depth, selection, story } = session.store.getState();
  const { view, columns, full } = layout.getState();
  return {
    scenario,
    scenarioId,
    depth,
    selection,
    story,
    course: session.record.shown().course,
    layout: { view, columns, full },
    order: order.getState(),
    foreign: foreign.getState(),
    draftId: drafts.store.getState().openId,
  };
}

export async function restorePlace(page: PlaceHolder, place: Place): Promise<void> {
  const { session, layout, order, foreign, drafts } = page;
  const { scenario, scenarioId, course, depth, selection, story } = place;
  foreign.setState(place.foreign, true);
  layout.setState({ view: place.layout.view, choosing: null });
  await session.openCourse(scenario, scenarioId, course, depth, selection);
  if (session.store.getState().scenario !== scenario) return;
  await showLatestDraft(drafts, place.draftId, depth);
  // Several slides can share one event.
  const now = session.store.getState().story;
  const isAtSlide = story.begins && now.begins && now.leftAt === null;
  if (isAtSlide && now.beat !== story.beat) session.story.goToBeat(story.beat);
  order.setState(place.order, true);
  layout.setState(place.layout);
}

/** Opens the stored draft if the run on the screen is an older version of it. */
export async function showLatestDraft(
  drafts: Drafts,
  id: string | null,
  depth: number,
): Promise<void> {
  const { all, openId } = drafts.store.getState();
  if (id !== null && id !== openId && all.some((draft) => draft.id === id))
    await drafts.open(id, depth);
}
