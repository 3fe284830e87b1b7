import { COURSE_LESSONS } from '#engine/scenario/course/course';
import { findPuzzle } from '#engine/scenario/course/puzzles';
import type { PageView } from '../layout.ts';
import { parseUrlOptions, type UrlOptions } from './urlHash.ts';

export const FIRST_LESSON_ID = COURSE_LESSONS[0]?.id as string;
export const DEFAULT_SCENARIO_ID = 'opening';

/** What is known about this visit before the first render, which decides the screen to start on. */
export interface VisitInfo {
  readonly link: UrlOptions;
  /** Whether a session from an earlier visit is being restored. */
  readonly hasSavedSession: boolean;
  /** The screen that this browser tab last showed, or null. */
  readonly lastView: PageView | null;
}

/**
 * Whether this is a first visit: there is no saved session, and the URL has no options or only
 * `#view=stage`.
 */
export function isFirstVisit({ link, hasSavedSession }: VisitInfo): boolean {
  return !hasSavedSession && (isBareUrl(link) || isBarePresentationUrl(link));
}

export const isBarePresentationUrl = (link: UrlOptions): boolean =>
  link.view === 'stage' && isBareUrl({ ...link, view: null });

/**
 * Returns the screen to show at startup. That is the screen that the URL names, or else the one
 * that a returning visitor last saw. Failing those, a link to a draft opens the editor and a first
 * visit opens Home. Anything else opens the sandbox, with *Details* if the URL has options and does
 * not name a puzzle.
 */
export function getInitialView(visit: VisitInfo): PageView {
  const { link, hasSavedSession, lastView } = visit;
  if (link.view) return link.view;
  if (hasSavedSession && lastView) return lastView;
  if (link.draft) return 'write';
  if (isFirstVisit(visit)) return 'home';
  return isBareUrl(link) || findPuzzle(link.scenario) ? 'sandbox' : 'bench';
}

/** Whether a URL has no options. The `theme` option is ignored, because it selects no content. */
export function isBareUrl(link: UrlOptions): boolean {
  return Object.entries(parseUrlOptions('')).every(
    ([name, unset]) => name === 'theme' || link[name as keyof UrlOptions] === unset,
  );
}
