// Runs at build time, in a simulated DOM.

import { COURSE_LESSONS } from '#engine/scenario/course/course';
import type { Size } from '#lib/geometry';
import { fixedHistory } from '../../screens/presentation/embed/isolation.ts';
import { startBrowserTimer } from '../../services/browser.ts';
import { createBrowserSaving } from '../../services/saving/savingEnvironment.ts';
import {
  type FetchText,
  loadBundledScenario,
  loadCatalogue,
} from '../../services/scenarios/loadScenario.ts';
import { createWorkerChecker } from '../../services/trace/workerChecker.ts';
import { parseUrlOptions } from '../../services/url/urlHash.ts';
import { createWorkerExplorer } from '../../services/workerExplorer.ts';
import { createPageSession } from '../createPageSession.ts';
import { mountApp, preloadView, whenViewPreloaded } from '../mount.tsx';
import { getLessonLink, HOME_LINK } from './choosePicture.ts';
import type { FirstPicture } from './types.ts';

declare const happyDOM: { setViewport(size: Size): void };

const SMALL_WINDOW: Size = { width: 1024, height: 768 };
const READING_WINDOW: Size = { width: 1280, height: 720 };

type PicturesByLink = Record<string, FirstPicture>;

/**
 * Prerenders the pages that are shown while the app loads: the home page, and the title slide of
 * every version of every lesson.
 */
export async function renderPictures(
  fetchText: FetchText,
): Promise<Record<'home' | 'presentation', PicturesByLink>> {
  async function renderAll(links: readonly string[]): Promise<PicturesByLink> {
    const pictures: PicturesByLink = {};
    for (const link of new Set(links)) {
      const picture = await renderPicture(link, fetchText);
      if (picture) pictures[link] = picture;
    }
    return pictures;
  }
  const firstScenarios = COURSE_LESSONS.flatMap(({ versions }) =>
    versions.flatMap(({ scenarios }) => scenarios.slice(0, 1)),
  );
  return {
    home: await renderAll([HOME_LINK]),
    presentation: await renderAll(firstScenarios.map(getLessonLink)),
  };
}

/**
 * Prerenders the page that a link opens. Returns null if the link opens a slide after the title
 * slide, because its diagrams need a real browser's layout.
 */
async function renderPicture(link: string, fetchText: FetchText): Promise<FirstPicture | null> {
  const files = new Set<string>();
  const read: FetchText = (path) => {
    files.add(path);
    return fetchText(path);
  };
  localStorage.clear();
  const session = await createPageSession({
    link: parseUrlOptions(link),
    prepare: preloadView,
    loadScenario: (id) => loadBundledScenario(read, id),
    loadCatalogue: (size) => loadCatalogue(read, size),
    tabState: { load: () => null, save: () => 'page', onIdle() {} },
    storage: { load: () => ({}), save() {} },
    frames: { request() {}, now: () => 0 },
    saving: createBrowserSaving(),
    history: fixedHistory,
    fetchPlaylist: unavailable,
    explorer: createWorkerExplorer(unavailable, startBrowserTimer),
    checker: createWorkerChecker(unavailable),
  });
  const { problem } = session.store.getState();
  if (problem) throw new Error(`${link}: ${problem.reason}`);
  if (link !== HOME_LINK && session.order.getState()?.at !== 0) return null;
  await whenViewPreloaded();
  function render(size: Size): string {
    happyDOM.setViewport(size);
    const element = document.createElement('div');
    const root = mountApp(element, session);
    const markup = getStillMarkup(element);
    root.unmount();
    return markup;
  }
  const picture = { html: render(SMALL_WINDOW), title: document.title, files: [...files] };
  return link === HOME_LINK ? picture : { ...picture, readingHtml: render(READING_WINDOW) };
}

/**
 * Returns an element's HTML for use as a static page. Buttons are disabled, because unlike links
 * they do not work until the app's script has loaded.
 */
function getStillMarkup(element: HTMLElement): string {
  const copy = element.cloneNode(true) as HTMLElement;
  for (const button of copy.querySelectorAll('button')) button.disabled = true;
  // The Content-Security-Policy forbids style attributes in markup, but not in the DOM.
  for (const styled of copy.querySelectorAll('[style]')) {
    styled.setAttribute('data-style', styled.getAttribute('style') ?? '');
    styled.removeAttribute('style');
  }
  return copy.innerHTML;
}

function unavailable(): never {
  throw new Error('A first picture cannot use workers or playlists');
}
