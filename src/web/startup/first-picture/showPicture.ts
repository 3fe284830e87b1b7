// A small script of its own, which runs while the page's script is still downloading.

import { BREAKPOINTS } from '../../design-system/breakpoints.ts';
import { browserLayoutStorage, browserPreferenceStorage } from '../../services/browser.ts';
import { readProgressText } from '../../services/course/courseProgress.ts';
import { hasPlaylistToContinue } from '../../services/course/playlistProgress.ts';
import { getFileUrl } from '../../services/scenarios/bundledFiles.ts';
import { loadTabState } from '../browserTabState.ts';
import { applyStartTheme } from './applyStartTheme.ts';
import {
  getPictureLink,
  getStartTheme,
  HOME_LINK,
  readOptions,
  type StoredState,
} from './choosePicture.ts';
import { explainSandbox } from './explainSandbox.ts';
import { keepPlaceIn } from './takeOver.ts';
import type { FirstPicture, PicturedScreen } from './types.ts';

// scripts/build/firstPictures.ts defines these.
declare const SCREENS: readonly PicturedScreen[];
declare const VIEW_SCRIPTS: readonly (readonly [view: string, scripts: readonly string[]])[];

const DEFAULT_TITLE = document.title;

const stored: StoredState = {
  preferences: browserPreferenceStorage.load(),
  hasProgress: readProgressText() !== '' || hasPlaylistToContinue(),
  restoresSession: (urlHasContent) => loadTabState(urlHasContent) !== null,
};

function startsInReadingLayout(): boolean {
  const isLecturing =
    browserLayoutStorage.load().hasLargeSlides ||
    getStartTheme(location.hash, stored) === 'projector';
  return !isLecturing && matchMedia(BREAKPOINTS.reading).matches;
}

/**
 * Shows the prerendered page for the current URL, if there is one, while the app loads. It goes in
 * a closed shadow root, so that scripts do not mistake it for the real page, and so that its
 * stylesheets are removed with it.
 */
async function showPicture(): Promise<void> {
  const message = document.querySelector('.page-loading');
  if (!message) return;
  document.querySelector('.first-picture')?.remove();
  document.title = DEFAULT_TITLE;
  applyStartTheme(stored);
  const link = getPictureLink(location.hash, stored);
  const findUrl = ({ pictureUrls }: PicturedScreen): string | undefined =>
    pictureUrls.find(([pictured]) => pictured === link)?.[1];
  const screen = SCREENS.find(findUrl);
  const pictureUrl = screen && findUrl(screen);
  if (!screen || !pictureUrl) return preloadLinkedView();

  const host = Object.assign(document.createElement('div'), {
    className: 'first-picture',
    hidden: true,
  });
  const shadow = host.attachShadow({ mode: 'closed' });
  message.before(host);
  const [picture] = await Promise.all([
    fetch(pictureUrl).then((file): Promise<FirstPicture> => file.json()),
    ...screen.styles.map((href) => whenLoaded(addLink(shadow, { rel: 'stylesheet', href }))),
  ]);
  if (!host.isConnected) return;
  const innerHTML = (startsInReadingLayout() && picture.readingHtml) || picture.html;
  const content = Object.assign(document.createElement('div'), { innerHTML });
  for (const styled of content.querySelectorAll<HTMLElement>('[data-style]'))
    styled.style.cssText = styled.dataset.style ?? '';
  shadow.append(...content.children);
  keepPlaceIn(shadow);
  host.toggleAttribute('data-home', link === HOME_LINK);
  host.hidden = false;
  document.title = picture.title;

  // These download while the page's script starts. Any earlier, they would only delay it.
  await whenPageScriptArrived();
  if (!host.isConnected) return;
  for (const href of screen.scripts) addLink(shadow, { rel: 'modulepreload', href });
  for (const path of picture.files)
    addLink(shadow, { rel: 'preload', as: 'fetch', href: getFileUrl(path) });
}

/**
 * Preloads the code of the screen that the URL names. Otherwise that code would be requested only
 * after the app's main script has run.
 */
async function preloadLinkedView(): Promise<void> {
  const view = readOptions(location.hash).get('view') ?? '';
  await whenPageScriptArrived();
  for (const href of new Map(VIEW_SCRIPTS).get(view) ?? [])
    addLink(document.head, { rel: 'modulepreload', href });
}

function addLink(parent: Node, properties: Partial<HTMLLinkElement>): HTMLLinkElement {
  const link = document.createElement('link');
  return parent.appendChild(Object.assign(link, { crossOrigin: '' }, properties));
}

const whenLoaded = (link: HTMLLinkElement): Promise<unknown> =>
  new Promise((onload, onerror) => Object.assign(link, { onload, onerror }));

function whenPageScriptArrived(): Promise<void> {
  const url = document.querySelector<HTMLScriptElement>('script[type="module"]')?.src ?? '';
  return new Promise((resolve) =>
    new PerformanceObserver((entries, observer) => {
      if (entries.getEntriesByName(url).length === 0) return;
      observer.disconnect();
      resolve();
    }).observe({ type: 'resource', buffered: true }),
  );
}

/**
 * Shows the prerendered page and ignores any error. If a download fails, the loading message stays,
 * and the app still starts.
 */
const tryToShowPicture = (): void => void showPicture().catch(() => {});

applyStartTheme(stored);
document.addEventListener('readystatechange', explainSandbox, { once: true });
// DOMContentLoaded would wait for the page's script.
document.addEventListener('readystatechange', tryToShowPicture, { once: true });
addEventListener('hashchange', tryToShowPicture);
