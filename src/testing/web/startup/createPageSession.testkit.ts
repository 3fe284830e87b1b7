import { readFile } from 'node:fs/promises';
import type { PageOptions, PageSession } from '../../../web/services/pageSession.ts';
import {
  fetchBundledPlaylist,
  loadBundledScenario,
  loadCatalogue,
} from '../../../web/services/scenarios/loadScenario.ts';
import { parseUrlOptions } from '../../../web/services/url/urlHash.ts';
import { createPageSession } from '../../../web/startup/createPageSession.ts';
import { createFakeExplorer } from '../panels/fakeExplorer.testkit.ts';
import { directChecker } from '../screens/directChecker.testkit.ts';
import { fakeHistory, fakeSaving } from '../services/browser.testkit.ts';

/**
 * Opens a paused page for a URL hash, with the bundled scenarios. Animation frames run only when
 * the test calls `frames`.
 * @param now the clock by which the page limits how much it computes in one frame
 */
export async function openTestPage(
  address: string,
  outside: Partial<PageOptions> = {},
  now = () => 0,
) {
  const explorer = createFakeExplorer();
  let waiting: ((milliseconds: number) => void)[] = [];
  let frameTime = 0;
  const session: PageSession = await createPageSession({
    frames: { request: (callback) => void waiting.push(callback), now },
    storage: { load: () => ({}), save: () => {} },
    link: parseUrlOptions(`#paused&${address}`),
    loadScenario: (id, digest) => loadBundledScenario(fetchShipped, id, digest),
    loadCatalogue: (size) => loadCatalogue(fetchShipped, size),
    fetchPlaylist: (name) => fetchBundledPlaylist(fetchShipped, name),
    tabState: { load: () => null, save: () => {}, onIdle: () => {} },
    explorer: explorer.explorer,
    checker: directChecker,
    saving: fakeSaving(),
    history: fakeHistory(`#paused&${address}`),
    ...outside,
  });
  /** Runs `count` frames. Returns false if no further frame is requested. */
  function frames(count: number): boolean {
    for (let i = 0; i < count; i++) {
      const due = waiting;
      waiting = [];
      for (const callback of due) callback(frameTime);
      frameTime += 50;
    }
    return waiting.length > 0;
  }
  return { session, explorer, frames, state: () => session.store.getState() };
}

const fetchShipped = (path: string) => readFile(`public/${path}`, 'utf8');
