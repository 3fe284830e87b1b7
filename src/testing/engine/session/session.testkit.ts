import type { Scenario } from '#engine/scenario/format/index';
import { createSession } from '#engine/session/session';

/**
 * Creates a session whose animation frames the test triggers, and which has no saved preferences.
 * @param clockReadMs how far each read of the clock advances it, which simulates the time that each
 *   event takes
 */
export function createTestSession(scenario: Scenario, clockReadMs = 0) {
  let waiting: ((milliseconds: number) => void)[] = [];
  let clock = 0;
  let worked = 0;
  const session = createSession(scenario, null, {
    frames: {
      request: (callback) => void waiting.push(callback),
      now: () => {
        worked += clockReadMs;
        return worked;
      },
    },
    storage: { load: () => ({}), save: () => {} },
  });
  /** Runs `count` frames, 50 ms apart. */
  function frames(count: number): void {
    for (let i = 0; i < count; i++) {
      clock += 50;
      const due = waiting;
      waiting = [];
      for (const callback of due) callback(clock);
    }
  }
  return { session, frames, state: () => session.store.getState() };
}
