import type { Preferences } from '../session/preferences';
import type { Session } from '../session/session';
import { namesContent } from './address';
import { keepRules } from './keptRules';
import { storyColumns, type View } from './layout';
import type { LinkRequest } from './link';
import type { Opening } from './opening';
import type { PlaceHolder } from './place';

interface Openers extends Pick<Opening, 'openById' | 'changeWay'> {
  openRun(text: string): Promise<void>;
  openOrder(text: string): Promise<void>;
}

/** Follows a link that is entered while the page is open. Its options mean what they mean in a new tab. */
export async function followLink(
  { session, layout, foreign, drafts }: PlaceHolder,
  openers: Openers,
  link: LinkRequest,
): Promise<void> {
  const opens = namesContent(link);
  if (opens || link.view)
    layout.setState({ view: link.view ?? (link.draft ? 'write' : 'bench'), choosing: null });
  const { view } = layout.getState();
  if (link.paused || view === 'stage') session.playback.pause();

  const before = session.record.shown().run;
  if (link.run) await openers.openRun(link.run);
  else if (link.order) await openers.openOrder(link.order);
  else if (link.draft) await drafts.open(link.draft);
  else if (link.scenario) await openers.openById(link.scenario, link.seed, link);
  else await openers.changeWay(link);

  if (session.record.shown().run !== before) {
    foreign.setState(null, true);
    layout.setState({ columns: storyColumns(session.store.getState()), full: null });
    if (!link.run && !link.order) startPresentation(session, view);
  }
  if (link.regions) layout.setState({ columns: link.regions });
  if (link.full) layout.setState({ full: link.full });
  applyPreferences(session, link);
}

/** A presentation opens at its first slide, even if events come before it. */
export function startPresentation({ store, story }: Session, view: View): void {
  const { beat, beats } = store.getState().story;
  if (view === 'stage' && beats > 0 && beat !== 0) story.goToBeat(0);
}

/** Applies the theme of a link, and keeps its patterns for reading logs. */
export function applyPreferences({ store, notices }: Session, { theme, lines }: LinkRequest): void {
  if (isTheme(theme))
    store.setState(({ preferences }) => ({ preferences: { ...preferences, theme } }));
  if (lines === null) return;
  keepRules(lines);
  notices.tell('The patterns of this link are kept: open the log whose lines they read.');
}

function isTheme(theme: string | null): theme is Preferences['theme'] {
  return theme === 'light' || theme === 'dark' || theme === 'projector';
}
