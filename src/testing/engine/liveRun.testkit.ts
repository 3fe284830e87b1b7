import { equal, ok } from 'node:assert/strict';
import { digestSnapshot } from '#engine/scenario/sharing/digests';
import { createTestSession } from './session/session.testkit.ts';

/**
 * Returns what is needed to repeat a session's run: its scenario, and the user's requests and
 * faults with their event indexes. The result also has the hash of the current snapshot, for
 * comparison.
 */
export function describeRun({ session, state }) {
  const { trace, snapshot, eventIndex, scenario } = state();
  const moments = [...trace.requests.map((one) => one.eventIndex), ...trace.actions];
  const actions = moments.map((at) => ({ at, event: session.record.eventAt(at) }));
  return { trace, eventIndex, scenario, actions, digest: digestSnapshot(snapshot) };
}

/**
 * Steps through a new run, performs each action at its event index, and returns the hash of the
 * final snapshot.
 */
export function digestOfLiveRun({ scenario, actions, eventIndex }) {
  const { session, state } = createTestSession(scenario);
  session.playback.electFirstLeader();
  for (let next = state().eventIndex + 1; next <= eventIndex; next++) {
    const due = actions.find(({ at }) => at === next);
    if (due) ok(session.actions.perform(due.event, ''), `the action at event ${next}`);
    else session.playback.step();
    equal(state().eventIndex, next);
  }
  return digestSnapshot(state().snapshot);
}
