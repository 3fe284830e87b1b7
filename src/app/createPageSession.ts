import { createStore, type StoreApi } from 'zustand/vanilla';
import { isJsonEqual } from '../lib/json';
import { trackLessonProgress } from '../page/course/courseProgress';
import { createLessonDecks } from '../page/course/lessonDecks';
import {
  enterNamedDeck,
  openFetchedPlaylist,
  openPlaylistLink,
  openPlaylistText,
  restorePlaylist,
} from '../page/course/playlists';
import { createDrafts } from '../page/drafts/drafts';
import { presentDraft } from '../page/drafts/recordDraft';
import { rescueDrafts } from '../page/drafts/rescueDrafts';
import { reportFailure } from '../page/failureReporter';
import {
  createLayoutStore,
  type LayoutStorage,
  type LayoutStore,
  type PageView,
  showPanel,
  syncLayoutWithLesson,
} from '../page/layout';
import { loadCode } from '../page/loadCode';
import type { ImportedContent, PageOptions, PageSession } from '../page/pageSession';
import { createSafetyPanelStore, type SafetyPanelStore } from '../page/safetyPanelStore';
import { notifySessionRestored, startAutosave } from '../page/saving/autosave';
import { keepSandboxRuns } from '../page/saving/sandboxRuns';
import {
  applyProtocolVariant,
  getVariantFromUrl,
  notifyIfSubstituted,
} from '../page/scenarios/protocolVariant';
import { createScenarioOpener, withSeed } from '../page/scenarios/scenarioOpener';
import { withScenarioSuggestion } from '../page/scenarios/suggestScenario';
import { createScreenActions } from '../page/screenActions';
import type { CheckProgress } from '../page/trace/traceState';
import { applyPreferences, followLink, startPresentation } from '../page/url/followLink';
import {
  FIRST_LESSON_ID,
  getInitialView,
  isFirstVisit,
  type VisitInfo,
} from '../page/url/initialView';
import { createNavigation } from '../page/url/navigation';
import { showLatestDraft } from '../page/url/pageLocation';
import { createRunLinks } from '../page/url/runLinks';
import type { UrlOptions } from '../page/url/urlHash';
import { hasContentOption, opensNewSandbox, showsRun } from '../page/url/urlOptions';
import { findLesson } from '../scenario/course/course';
import type { ClusterSettings } from '../scenario/format';
import type { LessonDraft } from '../session/drafts/lessonDraft';
import type { ActivePlaylist } from '../session/playlist/playlistPlayer';
import { isRunSlide } from '../session/playlist/playlistSlides';
import { createSandboxScenario } from '../session/sandbox/newRun';
import { createSession, type Session } from '../session/session';

export const DEFAULT_SCENARIO_ID = 'opening';

export async function createPageSession(options: PageOptions): Promise<PageSession> {
  const { link, lastSession, playlistStorage } = options;
  const clusters = rememberingClusters(options.loadScenario);
  const { loadScenario, findDeck } = createLessonDecks(clusters.loadScenario);
  const saved = lastSession.load(
    hasContentOption(link) || opensNewSandbox(link) || link.protocol !== null,
  );
  const savedPlaylist = saved === null ? null : (playlistStorage?.load() ?? null);
  const visit: VisitInfo = {
    link,
    hasSavedSession: saved !== null,
    lastView: options.layoutStorage?.loadView() ?? null,
  };
  const view = getInitialView(visit);
  options.prepare?.(view);

  const [{ session, catalogue, first }] = await Promise.all([
    createInitialSession({ ...options, loadScenario }, visit, view),
    rescueDrafts(lastSession, options.drafts),
  ]);
  const latest = options.readLink?.() ?? link;
  if (!isJsonEqual(latest, link)) return createPageSession({ ...options, link: latest });
  // A restored run stands where it was left, and a lesson waits for its presenter.
  if ((saved ?? link.run ?? link.order ?? link.draft) === null) {
    startPresentation(session, view);
    const isLesson = view === 'stage' || session.store.getState().lesson.stepping === 'beats';
    if (!isLesson && !link.paused && view !== 'sandbox' && showsRun(view)) session.playback.play();
  }
  applyPreferences(session, link);

  const layout = createPageLayout(session, link, view, options.layoutStorage);
  const draft = createStore<LessonDraft | null>(() => null);
  const playlistStore = session.lessonPlayer.playlist;
  session.lessonPlayer.followDecks(findDeck);
  const imported = createStore<ImportedContent | null>(() => null);
  const links = createRunLinks({ session, draft, first, loadScenario });
  const drafts = createDrafts(session, draft, options.drafts);
  const stores = { session, layout, order: playlistStore, imported, drafts };
  const navigation = createNavigation({
    page: stores,
    history: options.history,
    follow,
    originalCluster: clusters.originalCluster,
  });

  /**
   * Adds a history entry for content the user opens. A link already has an entry and names its
   * view.
   */
  const openChosen: Session['open'] = (scenario, id) =>
    navigation.visit(() => {
      session.open(scenario, id);
      imported.setState(null, true);
      const isLesson = session.store.getState().lesson.stepping === 'beats';
      const { view } = layout.getState();
      // An author who begins an empty run goes on writing.
      if (view === 'write' && scenario.script.length === 0) return;
      if (view === 'home' || view === 'practice')
        layout.setState({ view: isLesson ? 'stage' : 'sandbox' });
      else if (view === 'check' || (!isLesson && view !== 'sandbox'))
        layout.setState({ view: 'bench' });
    });
  const openIn =
    (view: PageView): Session['open'] =>
    (scenario, id) =>
      navigation.visit(() => {
        session.playback.pause();
        session.open(scenario, id);
        imported.setState(null, true);
        layout.setState({ view, columns: null, full: null });
      });
  const openForWriting: Session['openRunPath'] = (...args) =>
    navigation.visit(() => {
      imported.setState(null, true);
      layout.setState({ view: 'write', full: null });
      return session.openRunPath(...args);
    });
  const openingBy = (open: Session['open']) =>
    createScenarioOpener({
      session: { ...session, open },
      catalogue,
      imported,
      loadScenario,
      openPlaylist: (text) => openPlaylistText(page, text, navigation.visit),
      async openImported(files, scenarioProblem) {
        const { openImportedFiles } = await loadCode(() => import('../screens/trace-viewer'));
        await openImportedFiles(page, files, scenarioProblem);
      },
    });
  const { openById, applyUrlVariant: _, ...opening } = openingBy(openChosen);

  async function openRun(text: string): Promise<void> {
    const problem = await links.open(text);
    if (problem) session.notices.report(problem);
    // A shared run opens at its event, not at the title of its lesson.
    playlistStore.setState(
      (deck) =>
        deck?.lesson && deck.at === 0 ? { ...deck, at: deck.slides.findIndex(isRunSlide) } : deck,
      true,
    );
  }

  const followPlaylistLink = (text: string) => openPlaylistLink(page, text);

  function follow(urlOptions: UrlOptions): Promise<void> {
    const openers = { ...openingBy(session.open), openRun, openOrder: followPlaylistLink };
    return followLink(stores, openers, urlOptions);
  }

  /** The empty run that is shown meanwhile must not be saved over the stored one. */
  let isReopeningSandbox = false;

  /** After a reload, the user's run is only in storage. */
  async function openLastSandbox(): Promise<void> {
    const text = lastSession.loadSandbox?.() ?? null;
    if (text === null) return page.scenarios.openSandbox();
    isReopeningSandbox = true;
    try {
      await page.scenarios.openSandbox();
      await openRun(text);
    } finally {
      isReopeningSandbox = false;
    }
    runs.forget();
    saveAtAddress();
  }

  /** A reload restores a run only at the URL at which it was saved. */
  function saveAtAddress(): void {
    if (showsRun(layout.getState().view) && !isReopeningSandbox) void keep();
  }

  const runs = keepSandboxRuns(session, layout);
  const screens = createScreenActions({
    page: stores,
    runs,
    visit: navigation.visit,
    openSandbox: openLastSandbox,
  });

  const page: PageSession = {
    ...session,
    screens,
    actions: {
      ...session.actions,
      undo: () =>
        session.store.getState().undoable > 0 ? session.actions.undo() : screens.undoReplace(),
    },
    open: openChosen,
    order: playlistStore,
    scenarios: {
      ...opening,
      catalogue,
      load: loadScenario,
      openById,
      openSandbox: () => openingBy(openIn('sandbox')).openSandbox(),
      openInView: (id, inView) => openingBy(openIn(inView)).openById(id),
      async openLesson({ lesson, slide, version }) {
        await page.scenarios.openInView(version ?? lesson.id, 'stage');
        if (version) await enterNamedDeck(page);
        if (slide > 0 && findLesson(playlistStore.getState()?.lesson) === lesson)
          session.lessonPlayer.goToSlide(slide);
      },
      openPlaylist: (name) =>
        openFetchedPlaylist(page, options.fetchPlaylist(name), navigation.visit),
      follow,
    },
    sharing: {
      share: links.share,
      openRun,
      saveNow: () => keep(),
      async reset() {
        lastSession.save(null);
        lastSession.saveSandbox?.(null);
        if (layout.getState().view === 'sandbox') await page.scenarios.openSandbox();
        else await openById(DEFAULT_SCENARIO_ID);
      },
    },
    reportError: (error) => reportFailure(session, error),
    undoViewChange: navigation.undoViewChange,
    checker: options.checker,
    checkProgress: createStore<CheckProgress | null>(() => null),
    imported,
    draft,
    drafts: { ...drafts, open: (id) => drafts.open(id, undefined, openForWriting) },
    safety: createPageSafetyStore(layout),
    layout,
    explorer: options.explorer,
    frames: options.frames,
  };

  async function restoreSession(): Promise<void> {
    if (saved === null) {
      trackLessonProgress(session, playlistStore, layout);
      if (link.run !== null) await openRun(link.run);
      else if (link.draft !== null) await drafts.open(link.draft);
      return;
    }
    // Someone who left off in the course returns to it, also in a new tab. The page may render
    // during the replay, so the view changes as soon as the lesson is known.
    const stopWatching = playlistStore.subscribe((deck) => {
      stopWatching();
      if (!deck || link.view || visit.lastView) return;
      options.prepare?.('stage');
      layout.setState({ view: 'stage' });
    });
    const problem = await links.open(saved).finally(stopWatching);
    // The slides that the replay passes must not move the reader's place.
    trackLessonProgress(session, playlistStore, layout);
    // A reload in the presentation needs no notice, since the lesson simply continues.
    if (problem || layout.getState().view === 'bench') notifySessionRestored(session, problem);
    if (!problem && !showsRun(view)) runs.adopt();
    // From now on the session belongs to this tab.
    if (!problem) lastSession.save(saved);
    await showLatestDraft(drafts, link.draft, session.store.getState().eventIndex);
  }

  async function restoreSavedPlaylist(): Promise<void> {
    if (savedPlaylist !== null && (await restorePlaylist(page, savedPlaylist))) return;
    savePlaylist(playlistStore.getState());
    if (link.order !== null) await followPlaylistLink(link.order);
  }

  function savePlaylist(playlist: ActivePlaylist | null): void {
    playlistStorage?.save(playlist && { file: playlist.file, at: playlist.at });
  }

  playlistStore.subscribe(savePlaylist);

  // Render without waiting for a long run to be restored, so that its progress is visible.
  await Promise.race([
    // The run that the page starts with is not the user's, so its replacement cannot be undone.
    navigation.start(() =>
      restoreSession()
        .then(restoreSavedPlaylist)
        .then(() => runs.forget()),
    ),
    whenBusy(session),
  ]);
  presentDraftOnViewChange(layout, session, draft);
  const autosaveStorage = {
    ...lastSession,
    save(text: string | null): void {
      lastSession.save(text);
      if (runs.isOpen()) lastSession.saveSandbox?.(text);
    },
  };
  const keep = startAutosave(
    session,
    links.encodeForAutosave,
    autosaveStorage,
    draft,
    playlistStore,
  );
  navigation.onArrive(saveAtAddress);
  notifyOfInvalidPreferences(session, options);
  return page;
}

/** Opens the requested scenario, or the default one if it does not exist. */
async function createInitialSession(options: PageOptions, visit: VisitInfo, view: PageView) {
  const { link, loadScenario } = options;
  // Home and Practice do not show this run, so they do not wait for a download.
  const isNewSandbox =
    opensNewSandbox(link) || ((view === 'home' || view === 'practice') && !hasContentOption(link));
  const startsWithLesson = link.order !== null || isFirstVisit(visit);
  const askedFor = link.scenario ?? (startsWithLesson ? FIRST_LESSON_ID : DEFAULT_SCENARIO_ID);
  const [catalogue, found] = await Promise.all([
    options.loadCatalogue().catch(() => []),
    isNewSandbox ? { scenario: createSandboxScenario() } : loadScenario(askedFor),
  ]);
  const asked = withScenarioSuggestion(found, askedFor, catalogue);
  const isThere = 'scenario' in asked || askedFor === DEFAULT_SCENARIO_ID;
  const loaded = isThere ? asked : await loadScenario(DEFAULT_SCENARIO_ID);
  if ('problem' in loaded) throw new Error(loaded.problem.reason);
  const { scenario } = loaded;
  const id = 'scenario' in asked ? askedFor : DEFAULT_SCENARIO_ID;
  const chosen = await applyProtocolVariant(
    { scenario: withSeed(scenario, link.seed), id: isNewSandbox ? null : id },
    getVariantFromUrl(link, scenario),
    loadScenario,
  );
  const session = createSession(chosen.scenario, chosen.id, options);
  if (isNewSandbox) session.playback.electFirstLeader();
  notifyIfSubstituted(session, chosen, scenario);
  if ('problem' in asked) session.notices.report(asked.problem);
  return { session, catalogue, first: isNewSandbox ? null : { id, scenario } };
}

function createPageLayout(
  session: Session,
  link: UrlOptions,
  view: PageView,
  storage: LayoutStorage | undefined,
): LayoutStore {
  const layout = createLayoutStore({
    ...storage?.load(),
    columns: link.regions,
    full: link.full,
    practice: { problem: link.problem, table: link.table },
    view,
  });
  syncLayoutWithLesson(layout, session);
  layout.subscribe(({ hidden, front, view }) => {
    storage?.save({ hidden, front });
    storage?.saveView(view);
  });
  storage?.saveView(view);
  return layout;
}

function createPageSafetyStore(layout: LayoutStore): SafetyPanelStore {
  const safety = createSafetyPanelStore();
  safety.subscribe(({ isRevealRequested }, before) => {
    if (isRevealRequested && !before.isRevealRequested) showPanel(layout, 'Safety');
  });
  return safety;
}

/**
 * Remembers the cluster of each loaded built-in scenario, so that the URL lists only the settings
 * that differ.
 */
function rememberingClusters(load: PageOptions['loadScenario']) {
  const clusters = new Map<string, ClusterSettings>();
  return {
    originalCluster: (id: string) => clusters.get(id),
    async loadScenario(id: string, digest?: string) {
      const loaded = await load(id, digest);
      if ('scenario' in loaded) clusters.set(id, loaded.scenario.cluster);
      return loaded;
    },
  };
}

/** On entering the presentation, the draft is played as a lesson of its own. */
function presentDraftOnViewChange(
  layout: LayoutStore,
  session: Session,
  draft: StoreApi<LessonDraft | null>,
) {
  layout.subscribe(({ view }, before) => {
    if (view === 'stage' && before.view !== 'stage' && draft.getState())
      void presentDraft(session, draft.getState());
  });
}

function notifyOfInvalidPreferences(
  { notices, updatePreferences }: Session,
  { storage }: PageOptions,
): void {
  const [unread] = storage.getInvalidNames?.() ?? [];
  if (unread === undefined) return;
  notices.showToast(`The saved preference “${unread}” is not recognized. The others are kept.`);
  updatePreferences({});
}

/** Resolves when the session starts work that takes longer than a frame. */
function whenBusy({ store }: Session): Promise<void> {
  return new Promise((resolve) => {
    const stop = store.subscribe(({ work }) => {
      if (!work) return;
      stop();
      resolve();
    });
  });
}
