import { repairHash } from '#engine/scenario/sharing/link/repairHash';
import { DEFAULT_PREFERENCES, type Preferences } from '#engine/session/state/preferences';

/** What the browser has stored from earlier visits. */
export interface StoredState {
  readonly preferences: Partial<Preferences>;
  readonly hasProgress: boolean;
  /** Whether a saved session will be restored. */
  restoresSession(urlHasContent: boolean): boolean;
}

export const readOptions = (hash: string): URLSearchParams => new URLSearchParams(repairHash(hash));

/**
 * The link whose first picture fits this address, if the build has one for it. A picture shows a
 * first visit, so this is null if stored state could make the page look different.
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

/** The theme that the page will start with. An embed ignores the stored one. */
export function getStartTheme(hash: string, { preferences }: StoredState): Preferences['theme'] {
  const options = readOptions(hash);
  const asked = options.get('theme');
  if (asked === 'light' || asked === 'dark' || asked === 'projector') return asked;
  return options.has('embed') ? 'system' : (preferences.theme ?? 'system');
}
