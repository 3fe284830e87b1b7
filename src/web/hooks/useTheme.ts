import { useLayoutEffect } from 'react';
import type { Preferences } from '#engine/session/state/preferences';
import { useMediaQuery } from '../design-system/useMediaQuery.ts';
import { useSession } from './useSession.ts';

/** Applies the user's theme preference to the document. */
export function usePreferredTheme(): void {
  useApplyTheme(useSession((state) => state.preferences.theme));
}

/**
 * Applies a theme to the document. The chosen theme is overridden when printing, which uses the
 * light theme, and in forced colours mode, which follows the system.
 */
export function useApplyTheme(chosen: Preferences['theme']): void {
  const dark = useMediaQuery('(prefers-color-scheme: dark)');
  const forced = useMediaQuery('(forced-colors: active)');
  const printed = useMediaQuery('print');
  const theme = printed ? 'light' : forced ? 'system' : chosen;
  // A layout effect, so that it applies before painting or printing.
  useLayoutEffect(() => {
    document.documentElement.dataset.theme = resolveTheme(theme, dark);
  }, [theme, dark]);
}

const resolveTheme = (theme: Preferences['theme'], dark: boolean) =>
  theme === 'system' ? (dark ? 'dark' : 'light') : theme;
