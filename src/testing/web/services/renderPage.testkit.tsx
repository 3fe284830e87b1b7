import { act, type ReactElement } from 'react';
import { createRoot, type Root } from 'react-dom/client';
import { onTestFinished } from 'vitest';
import { SessionProvider } from '../../../web/hooks/useSession.ts';
import type { PageSession } from '../../../web/services/pageSession.ts';
import { loadScenarioFromText } from '../../../web/services/scenarios/loadScenario.ts';
import { parseUrlOptions } from '../../../web/services/url/urlHash.ts';
import { createPageSession } from '../../../web/startup/createPageSession.ts';
import { createFakeExplorer } from '../panels/fakeExplorer.testkit.ts';
import { directChecker } from '../screens/directChecker.testkit.ts';
import { fakeHistory, fakeSaving } from './browser.testkit.ts';

Object.assign(globalThis, { IS_REACT_ACT_ENVIRONMENT: true });

/**
 * The sizes, in px, that elements matching these selectors report, because happy-dom has no layout.
 */
const SIZES: readonly (readonly [selector: string, width: number, height: number])[] = [
  ['.cluster-ruler', 140, 0],
  ['.log-probe', 120, 20],
  ['.log', 930, 240],
  ['.timeline-probe', 120, 1],
  ['.events-probe', 10, 24],
];

type Size = readonly [width: number, height: number];

function sizeOf(element: Element, other: Size): Size {
  const known = SIZES.find(([selector]) => element.matches(selector));
  return known ? [known[1], known[2]] : other;
}

/**
 * The React root of the latest render. It is unmounted before the next render, to remove its
 * listeners.
 */
let shown: Root | null = null;

async function unmountShown(): Promise<void> {
  await act(async () => shown?.unmount());
  shown = null;
}

/** Renders a view in a session that is paused at the start of a script. */
export async function renderWithSession(
  view: ReactElement,
  cluster: object,
  script: readonly unknown[],
  size: Size = [540, 240],
): Promise<{
  session: PageSession;
  page: HTMLElement;
  explorer: ReturnType<typeof createFakeExplorer>;
  act(does: () => void): Promise<void>;
}> {
  Object.defineProperties(HTMLElement.prototype, {
    offsetWidth: {
      configurable: true,
      get: function (this: Element) {
        return sizeOf(this, size)[0];
      },
    },
    offsetHeight: {
      configurable: true,
      get: function (this: Element) {
        return sizeOf(this, size)[1];
      },
    },
  });
  const explorer = createFakeExplorer();
  const settings = { protocol: 'basic', peers: 3, delivery: 'manual', ...cluster };
  const file = { format: 'paxoscope/1', title: 'A test', cluster: settings, script };
  const session = await createPageSession({
    saving: fakeSaving(),
    history: fakeHistory(''),
    frames: { request: () => {}, now: () => 0 },
    storage: { load: () => ({}), save: () => {} },
    link: parseUrlOptions('#scenario=test&paused'),
    loadScenario: async () => loadScenarioFromText(JSON.stringify(file)),
    loadCatalogue: async () => [],
    fetchPlaylist: async () => '',
    tabState: { load: () => null, save: () => {}, onIdle: () => {} },
    explorer: explorer.explorer,
    checker: directChecker,
  });
  const page = document.createElement('div');
  await unmountShown();
  document.body.replaceChildren(page);
  const root = createRoot(page);
  shown = root;
  // Test files share one document. A dialog left open could not be unmounted once another file had emptied it.
  onTestFinished(unmountShown);
  await act(async () => root.render(<SessionProvider value={session}>{view}</SessionProvider>));
  return { session, page, explorer, act: (does) => act(async () => does()) };
}

export const stepTimes = (session: PageSession, count: number) => {
  for (let i = 0; i < count; i++) session.playback.step();
};

/** Dispatches a keydown event on the focused element. */
export function pressKey(key: string, more: KeyboardEventInit = {}): void {
  document.activeElement?.dispatchEvent(
    new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true, ...more }),
  );
}

/** Returns the page's visible text, together with its tooltips and accessible labels. */
export const getAllPageText = (page: HTMLElement): string =>
  [...page.querySelectorAll('[title], [aria-label], [data-reason]')]
    .flatMap((one) => ['title', 'aria-label', 'data-reason'].map((name) => one.getAttribute(name)))
    .concat(page.textContent)
    .join('\n');

export function getByAccessibleName(page: HTMLElement, name: string): HTMLElement {
  const found = [...page.querySelectorAll<HTMLElement>('[aria-label]')].find(
    (element) => element.ariaLabel === name || element.getAttribute('aria-label') === name,
  );
  if (!found) throw new Error(`nothing is called "${name}"`);
  return found;
}
