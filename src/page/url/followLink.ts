import type { Preferences } from '../../session/preferences';
import type { Session } from '../../session/session';
import { lessonColumns, type PageView } from '../layout';
import type { ScenarioOpener } from '../scenarios/scenarioOpener';
import { setLinkPatterns } from '../trace/savedPatterns';
import type { PageStores } from './pageLocation';
import type { UrlOptions } from './urlHash';
import { hasContentOption, opensNewSandbox, showsRun } from './urlOptions';

interface Openers extends Pick<ScenarioOpener, 'openById' | 'openSandbox' | 'applyUrlVariant'> {
  openRun(text: string): Promise<void>;
  openOrder(text: string): Promise<void>;
}

/** Follows a link that is entered while the page is open. Its options mean what they mean in a new tab. */
export async function followLink(
  { session, layout, imported, drafts }: PageStores,
  openers: Openers,
  link: UrlOptions,
): Promise<void> {
  const opens = hasContentOption(link);
  if (link.view === 'practice')
    layout.setState({ practice: { problem: link.problem, table: link.table } });
  if (opens || link.view)
    layout.setState({ view: link.view ?? (link.draft ? 'write' : 'bench'), libraryMode: null });
  const { view } = layout.getState();
  if (link.paused || view === 'stage' || !showsRun(view)) session.playback.pause();
  if (link.view === 'home' || link.view === 'practice') imported.setState(null, true);

  const before = session.record.getCurrentRun().run;
  if (link.run) await openers.openRun(link.run);
  else if (link.order) await openers.openOrder(link.order);
  else if (link.draft) await drafts.open(link.draft);
  else if (link.scenario) await openers.openById(link.scenario, link.seed, link);
  else if (opensNewSandbox(link)) await openers.openSandbox(link);
  else await openers.applyUrlVariant(link);

  if (session.record.getCurrentRun().run !== before) {
    imported.setState(null, true);
    layout.setState({ columns: lessonColumns(session.store.getState()), full: null });
    if (!link.run && !link.order) startPresentation(session, view);
  }
  if (link.regions) layout.setState({ columns: link.regions });
  if (link.full) layout.setState({ full: link.full });
  applyPreferences(session, link);
}

/** A presentation opens at its first slide, even if events come before it. */
export function startPresentation({ store, lesson }: Session, view: PageView): void {
  const { slide, slides } = store.getState().lesson;
  if (view === 'stage' && slides > 0 && slide !== 0) lesson.goToSlide(0);
}

/** Applies the theme of a link, and keeps its patterns for reading logs. */
export function applyPreferences({ store, notices }: Session, { theme, lines }: UrlOptions): void {
  if (isTheme(theme))
    store.setState(({ preferences }) => ({ preferences: { ...preferences, theme } }));
  if (lines === null) return;
  setLinkPatterns(lines);
  notices.showToast('This link has log patterns. Open the log that they describe.');
}

function isTheme(theme: string | null): theme is Preferences['theme'] {
  return theme === 'light' || theme === 'dark' || theme === 'projector';
}
