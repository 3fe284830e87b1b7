import { getStartTheme, type StoredState } from './choosePicture.ts';

/**
 * Applies the theme that the user or the link has chosen to a page that the app does not render.
 */
export function applyStartTheme(stored: Pick<StoredState, 'preferences'>): void {
  const theme = getStartTheme(location.hash, stored);
  const system = matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light';
  const followsSystem = theme === 'system' || matchMedia('(forced-colors: active)').matches;
  document.documentElement.dataset.theme = followsSystem ? system : theme;
}
