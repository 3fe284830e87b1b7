import { createStore, type StoreApi } from 'zustand/vanilla';
import { whenLoaded } from '../../base/lazy';
import type { Cluster } from '../../scenarios/format';
import type { Draft } from '../session/draft';
import { createSession, type Session } from '../session/session';
import { namesContent } from './address';
import { createDrafts } from './drafts';
import { createFailures } from './failures';
import { firstView, INTRODUCTION, isFirstVisit, type Visit } from './firstView';
import { applyPreferences, followLink, startPresentation } from './followLink';
import { type RunningOrder, tellInOrder } from './inOrder';
import { keepSession, tellOfReturn } from './keeping';
import {
  bring,
  createLayout,
  followStory,
  type LayoutKeeper,
  type LayoutStore,
  type View,
} from './layout';
import type { LinkRequest } from './link';
import { orMeant } from './missing';
import { createNavigation } from './navigation';
import { createOpening, withSeed } from './opening';
import type { Elsewhere, PageOptions, PageSession } from './pageSession';
import { showLatestDraft } from './place';
import { rescueDrafts } from './rescueDrafts';
import { createRunLinks } from './runLinks';
import { createSafetyPlace, type SafetyStore } from './safetyPlace';
import { inWay, tellIfInstead, wayOf } from './ways';
import { tellWritten } from './writing';

export const OPENING = 'opening';

export async function openPage(options: PageOptions): Promise<PageSession> {
  const { link, lastSession, orderKeeper } = options;
  const { loadScenario, originalCluster } = rememberingClusters(options.loadScenario);
  const kept = lastSession.load(namesContent(link) || link.protocol !== null);
  const visit: Visit = {
    link,
    returns: kept !== null,
    leftAt: options.layoutKeeper?.loadView() ?? null,
  };
  const view = firstView(visit);
  options.prepare?.(view);

  const [{ session, catalogue, first }] = await Promise.all([
    openFirst({ ...options, loadScenario }, visit),
    rescueDrafts(lastSession, options.drafts),
  ]);
  // A restored run stands where it was left, and a lesson waits for its presenter.
  if ((kept ?? link.run ?? link.order ?? link.draft) === null) {
    startPresentation(session, view);
    const isLesson = view === 'stage' || session.store.getState().story.stepping === 'beats';
    if (!isLesson && !link.paused) session.playback.play();
  }
  applyPreferences(session, link);

  const layout = layoutOf(session, link, view, options.layoutKeeper);
  const draft = createStore<Draft | null>(() => null);
  const order = createStore<RunningOrder | null>(() => null);
  const foreign = createStore<Elsewhere | null>(() => null);
  const failures = createFailures(session, options.isUpdated ?? (async () => false));
  const links = createRunLinks({ session, draft, first, loadScenario });
  const drafts = createDrafts(session, draft, options.drafts);
  const stores = { session, layout, order, foreign, drafts };
  const navigation = createNavigation({
    page: stores,
    history: options.history,
    follow,
    originalCluster,
  });

  /** What the user opens gets a history entry. A link has one already, and says in which view it opens. */
  const openChosen: Session['open'] = (scenario, id) =>
    navigation.visit(() => {
      session.open(scenario, id);
      foreign.setState(null, true);
      if (session.store.getState().story.stepping === 'events') layout.setState({ view: 'bench' });
    });
  const openForWriting: Session['openCourse'] = (...course) =>
    navigation.visit(() => {
      foreign.setState(null, true);
      layout.setState({ view: 'write', full: null });
      return session.openCourse(...course);
    });
  const openingBy = (open: Session['open']) =>
    createOpening({
      session: { ...session, open },
      catalogue,
      foreign,
      loadScenario,
      openOrder: async (text) => (await import('./orders')).openOrder(page, text, navigation.visit),
    });
  const { openById, changeWay: _, ...opening } = openingBy(openChosen);

  async function openRun(text: string): Promise<void> {
    const problem = await links.open(text);
    if (problem) session.notices.report(problem);
  }

  async function followOrder(text: string): Promise<void> {
    await (await import('./orders')).openOrderLink(page, text);
  }

  function follow(asks: LinkRequest): Promise<void> {
    const openers = { ...openingBy(session.open), openRun, openOrder: followOrder };
    return followLink(stores, openers, asks);
  }

  const page: PageSession = {
    ...session,
    open: (scenario, id) => void whenLoaded(() => openChosen(scenario, id)),
    telling: tellInOrder(session, order),
    order,
    scenarios: {
      ...opening,
      catalogue,
      load: loadScenario,
      openById,
      follow,
      compare(told) {
        let [isStopped, stop] = [false, () => {}];
        void import('../session/contests').then(({ compareWays }) =>
          whenLoaded(() => {
            if (!isStopped) stop = compareWays(session, options.frames, told);
          }),
        );
        return () => {
          isStopped = true;
          stop();
        };
      },
    },
    sharing: {
      share: links.share,
      openRun,
      keep: () => keep(),
      async startAfresh() {
        lastSession.save(null);
        await openById(OPENING);
      },
    },
    failed: failures.tell,
    foreign,
    draft,
    drafts: { ...drafts, open: (id) => drafts.open(id, undefined, openForWriting) },
    safety: safetyOf(layout),
    layout,
    explorer: failures.watched(options.explorer),
  };

  async function bringBack(): Promise<void> {
    if (kept === null) {
      if (link.run !== null) await openRun(link.run);
      else if (link.draft !== null) await drafts.open(link.draft);
      return;
    }
    const problem = await links.open(kept);
    // On the stage a reload is nothing to speak of: the story stands where it stood.
    if (problem || layout.getState().view === 'bench') tellOfReturn(session, problem);
    // From now on it is this tab's own.
    if (!problem) lastSession.save(kept);
    await showLatestDraft(drafts, link.draft, session.store.getState().depth);
  }

  async function bringBackOrder(): Promise<void> {
    const last = kept === null ? null : (orderKeeper?.load() ?? null);
    const isBack = last !== null && (await (await import('./orders')).resumeOrder(page, last));
    if (isBack) return;
    orderKeeper?.save(null);
    if (link.order !== null) await followOrder(link.order);
  }

  order.subscribe((told) => orderKeeper?.save(told && { file: told.file, at: told.at }));

  // A long run comes back before the eyes of whoever waits for it.
  await Promise.race([navigation.start(() => bringBack().then(bringBackOrder)), isAtWork(session)]);
  tellWhatIsWritten(layout, session, draft);
  const keep = keepSession(session, links.shareKept, lastSession, draft);
  tellOfUnread(session, options);
  return page;
}

/** The session with what is asked for or, where that is not there, with what the page usually begins with. */
async function openFirst(options: PageOptions, visit: Visit) {
  const { link, loadScenario } = options;
  const isTold = link.order !== null || isFirstVisit(visit);
  const askedFor = link.scenario ?? (isTold ? INTRODUCTION : OPENING);
  const [catalogue, found] = await Promise.all([
    options.loadCatalogue().catch(() => []),
    loadScenario(askedFor),
  ]);
  const asked = orMeant(found, askedFor, catalogue);
  const isThere = 'scenario' in asked || askedFor === OPENING;
  const loaded = isThere ? asked : await loadScenario(OPENING);
  if ('problem' in loaded) throw new Error(loaded.problem.reason);
  const { scenario } = loaded;
  const id = 'scenario' in asked ? askedFor : OPENING;
  const chosen = await inWay(
    { scenario: withSeed(scenario, link.seed), id },
    wayOf(link, scenario),
    loadScenario,
  );
  const session = createSession(chosen.scenario, chosen.id, options);
  tellIfInstead(session, chosen, scenario);
  // A link to nothing opens the usual page, and says so.
  if ('problem' in asked) session.notices.report(asked.problem);
  return { session, catalogue, first: { id, scenario } };
}

function layoutOf(
  session: Session,
  link: LinkRequest,
  view: View,
  keeper: LayoutKeeper | undefined,
): LayoutStore {
  const layout = createLayout({ ...keeper?.load(), columns: link.regions, full: link.full, view });
  followStory(layout, session);
  layout.subscribe(({ hidden, front, view }) => {
    keeper?.save({ hidden, front });
    keeper?.saveView(view);
  });
  keeper?.saveView(view);
  return layout;
}

function safetyOf(layout: LayoutStore): SafetyStore {
  const safety = createSafetyPlace();
  safety.subscribe(({ asked }, before) => {
    if (asked && !before.asked) bring(layout, 'Safety');
  });
  return safety;
}

/** Remembers the cluster of each built-in scenario that is loaded, so that an address names only what differs from it. */
function rememberingClusters(load: PageOptions['loadScenario']) {
  const clusters = new Map<string, Cluster>();
  return {
    originalCluster: (id: string) => clusters.get(id),
    async loadScenario(id: string, digest?: string) {
      const loaded = await load(id, digest);
      if ('scenario' in loaded) clusters.set(id, loaded.scenario.cluster);
      return loaded;
    },
  };
}

/** What was written is told on the stage as a story of its own. */
function tellWhatIsWritten(layout: LayoutStore, session: Session, draft: StoreApi<Draft | null>) {
  layout.subscribe(({ view }, before) => {
    if (view === 'stage' && before.view !== 'stage' && draft.getState())
      void tellWritten(session, draft.getState());
  });
}

function tellOfUnread({ notices, prefer }: Session, { keeper }: PageOptions): void {
  const [unread] = keeper.unread?.() ?? [];
  if (unread === undefined) return;
  notices.tell(`A preference of yours, “${unread}”, means nothing here. The others are kept.`);
  prefer({});
}

/** Comes when the session is at work for longer than a picture. */
function isAtWork({ store }: Session): Promise<void> {
  return new Promise((resolve) => {
    const stop = store.subscribe(({ work }) => {
      if (!work) return;
      stop();
      resolve();
    });
  });
}
