import { COURSE_LESSONS } from '#engine/scenario/course/course';
import { findPuzzle } from '#engine/scenario/course/puzzles';
import type { PageView } from '../layout.ts';
import { parseUrlOptions, type UrlOptions } from './urlHash.ts';

export const FIRST_LESSON_ID = COURSE_LESSONS[0]?.id as string;
export const DEFAULT_SCENARIO_ID = 'opening';

/** Known before the first render. */
export interface VisitInfo {
  readonly link: UrlOptions;
  /** A session from an earlier visit is being restored. */
  readonly hasSavedSession: boolean;
  /** The view that this tab last showed. */
  readonly lastView: PageView | null;
}

/** True for the bare URL or `#view=stage`, with no saved session. */
export function isFirstVisit({ link, hasSavedSession }: VisitInfo): boolean {
  return !hasSavedSession && (isBareUrl(link) || isBarePresentationUrl(link));
}

export const isBarePresentationUrl = (link: UrlOptions): boolean =>
  link.view === 'stage' && isBareUrl({ ...link, view: null });

/** A link's own view wins, then a returning visitor's last view. A first visit opens Home, and only a link opens Details. */
export function getInitialView(visit: VisitInfo): PageView {
  const { link, hasSavedSession, lastView } = visit;
  if (link.view) return link.view;
  if (hasSavedSession && lastView) return lastView;
  if (link.draft) return 'write';
  if (isFirstVisit(visit)) return 'home';
  return isBareUrl(link) || findPuzzle(link.scenario) ? 'sandbox' : 'bench';
}

/** The theme does not count, because it selects no content. */
export function isBareUrl(link: UrlOptions): boolean {
  return Object.entries(parseUrlOptions('')).every(
    ([name, unset]) => name === 'theme' || link[name as keyof UrlOptions] === unset,
  );
}
