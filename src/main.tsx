import {
  browserAlarm,
  browserFrames,
  browserKeeper,
  browserLayout,
  browserMemory,
  fetchText,
  isUpdated,
} from './store/page/browser';
import { browserDrafts } from './store/page/browserDrafts';
import { browserHistory, browserOrder, browserSession } from './store/page/browserSession';
import { loadCatalogue, loadScenario } from './store/page/catalogue';
import { explorerOnDemand } from './store/page/explorerOnDemand';
import { asksToFollow, readLink, speakerPairOf } from './store/page/link';
import { openPage } from './store/page/page';
import type { WorkerLike } from './store/page/workerExplorer';
import { DEFAULT_PREFERENCES } from './store/session/preferences';
import { mount, mountNotStarted, prepareView } from './views/mount';

/** The only place where the real clock, storage, network and address meet the page. */
async function main(root: HTMLElement): Promise<void> {
  const pair = speakerPairOf(location.hash);
  if (pair !== null) {
    const [{ mountSpeaker }] = await Promise.all([
      import('./views/lecture/speaker/mountSpeaker'),
      import('./scenarios/all'),
    ]);
    mountSpeaker(root, pair, { ...DEFAULT_PREFERENCES, ...browserKeeper.load() });
    return;
  }
  const session = await openPage({
    lastSession: browserSession,
    drafts: browserDrafts(),
    history: browserHistory,
    frames: browserFrames,
    explorer: explorerOnDemand(loadExplorer),
    keeper: browserKeeper,
    // A covered window gets no frames to move in.
    isCalm: () => document.hidden || matchMedia('(prefers-reduced-motion: reduce)').matches,
    isUpdated,
    isMemoryTight: browserMemory,
    layoutKeeper: browserLayout,
    orderKeeper: browserOrder,
    link: readLink(location.hash),
    prepare: prepareView,
    loadScenario: (id, digest) => loadScenario(fetchText, id, digest),
    loadCatalogue: () => loadCatalogue(fetchText),
  });
  mount(root, session);
  // Without an error it is a remark of the browser.
  addEventListener('error', ({ error }) => error instanceof Error && void session.failed(error));
  addEventListener('unhandledrejection', ({ reason }) => {
    if (reason instanceof Error) void session.failed(reason);
  });
  // Following files starts with the page.
  addEventListener('hashchange', () => asksToFollow(location.hash) && location.reload());
  if (asksToFollow(location.hash)) {
    const [{ followFiles }, { watchedFiles }] = await Promise.all([
      import('./store/page/following'),
      import('./store/page/watchedFiles'),
      import('./scenarios/all'),
    ]);
    followFiles(session, watchedFiles);
  }
}

async function loadExplorer() {
  const [{ workerExplorer }, { pairedExplorer }] = await Promise.all([
    import('./store/page/workerExplorer'),
    import('./store/page/pairedExplorer'),
  ]);
  const one = () => workerExplorer(makeExplorer, browserAlarm);
  return navigator.hardwareConcurrency > 1 ? pairedExplorer(one(), one()) : one();
}

/** A worker of its own: the page stays awake while it searches. */
const makeExplorer = () =>
  new Worker(new URL('./scenarios/explore/worker.ts', import.meta.url), {
    type: 'module',
  }) as WorkerLike;

const root = document.getElementById('root');
if (root)
  main(root).catch((error: Error) => mountNotStarted(root, error.message, () => location.reload()));
