import { readFile } from 'node:fs/promises';
import { fakeDrafts, fakeHistory } from './browser.testkit';
import { loadCatalogue, loadScenario } from './catalogue';
import { explorerOfHand } from './explorer.testkit';
import { readLink } from './link';
import { openPage } from './page';
import type { PageOptions, PageSession } from './pageSession';

/** A page as an address opens it, with the scenarios that come with it, standing still; its frames come on call. */
export async function pageAt(address: string, outside: Partial<PageOptions> = {}) {
  const explorer = explorerOfHand();
  let waiting: ((milliseconds: number) => void)[] = [];
  const session: PageSession = await openPage({
    frames: { request: (callback) => void waiting.push(callback), now: () => 0 },
    keeper: { load: () => ({}), save: () => {} },
    link: readLink(`#paused&${address}`),
    loadScenario: (id, digest) => loadScenario(fetchShipped, id, digest),
    loadCatalogue: () => loadCatalogue(fetchShipped),
    lastSession: { load: () => null, save: () => {}, whenQuiet: () => {} },
    explorer: explorer.explorer,
    drafts: fakeDrafts(),
    history: fakeHistory(`#paused&${address}`),
    ...outside,
  });
  /** So many pictures; false when nobody waits for the next one. */
  function frames(count: number): boolean {
    for (let i = 0; i < count; i++) {
      const due = waiting;
      waiting = [];
      for (const callback of due) callback(i * 50);
    }
    return waiting.length > 0;
  }
  return { session, explorer, frames, state: () => session.store.getState() };
}

/** What comes with the page, from its folder. */
const fetchShipped = (path: string) => readFile(`public/${path}`, 'utf8');
