import { repairHash } from '#engine/scenario/sharing/link/repairHash';
import { DEFAULT_PREFERENCES, type Preferences } from '#engine/session/state/preferences';

/** What the browser has stored from earlier visits. */
export interface StoredState {
  readonly preferences: Partial<Preferences>;
  readonly hasProgress: boolean;
  /** Whether a saved session will be restored, given whether the URL asks for specific content. */
  restoresSession(urlHasContent: boolean): boolean;
}

export const readOptions = (hash: string): URLSearchParams => new URLSearchParams(repairHash(hash));

/**
 * Returns the link whose prerendered page can be shown for this URL hash while the app loads.
 * Prerendered pages show a first visit, so this is null if stored state could make the real page
 * look different. The build may have no page for the returned link.
 */
export function getPictureLink(hash: string, stored: StoredState): string | null {
  const options = readOptions(hash);
  const { words = DEFAULT_PREFERENCES.words } = stored.preferences;
  if (words !== DEFAULT_PREFERENCES.words) return null;
  const scenario = options.get('scenario');
  const view = options.get('view');
  // `paused` alone opens the sandbox.
  const known = ['view', 'scenario', 'theme', view && 'paused'];
  if ([...options.keys()].some((name) => !known.includes(name))) return null;
  if (view === 'stage' && scenario !== null)
    return stored.restoresSession(true) ? null : getLessonLink(scenario);
  if (scenario !== null || stored.hasProgress) return null;
  if (view === 'home') return HOME_LINK;
  return view === null && !stored.restoresSession(false) ? HOME_LINK : null;
}

export const HOME_LINK = '#view=home';

export const getLessonLink = (scenario: string): string => `#view=stage&scenario=${scenario}`;

/**
 * Returns the theme that the page will start with: the one in the URL, or else the stored one. An
 * embed ignores the stored theme.
 */
export function getStartTheme(
  hash: string,
  { preferences }: Pick<StoredState, 'preferences'>,
): Preferences['theme'] {
  const options = readOptions(hash);
  const asked = options.get('theme');
  if (asked === 'light' || asked === 'dark' || asked === 'projector') return asked;
  return options.has('embed') ? 'system' : (preferences.theme ?? 'system');
}
