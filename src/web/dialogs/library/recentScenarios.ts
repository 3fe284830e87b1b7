import { deviceStorage } from '../../services/storage.ts';

const MAX_RECENT = 4;

/**
 * Returns the ids of the scenarios that the user recently opened from *Search*, most recent first.
 */
export function getRecentScenarioIds(): readonly string[] {
  return (deviceStorage.read('recent') ?? '').split(' ').filter(Boolean).slice(0, MAX_RECENT);
}

export function addRecentScenario(id: string): void {
  const others = getRecentScenarioIds().filter((other) => other !== id);
  deviceStorage.write('recent', [id, ...others].slice(0, MAX_RECENT).join(' '));
}
