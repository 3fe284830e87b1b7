import { layoutLocalStorage } from '../../services/browser';

const MAX_RECENT = 4;

/** Most recent first. */
export function getRecentScenarioIds(): readonly string[] {
  return (layoutLocalStorage.getItem('recent') ?? '')
    .split(' ')
    .filter(Boolean)
    .slice(0, MAX_RECENT);
}

export function addRecentScenario(id: string): void {
  const others = getRecentScenarioIds().filter((other) => other !== id);
  layoutLocalStorage.setItem('recent', [id, ...others].slice(0, MAX_RECENT).join(' '));
}
