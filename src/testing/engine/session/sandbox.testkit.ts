import {
  createSandboxScenario,
  type NewRunOptions,
  openNewRun,
} from '#engine/session/sandbox/newRun';
import { DEFAULT_POLICY } from '#engine/session/state/playerMachine';
import { getCaption } from '#engine/session/views/caption';
import { createTestSession } from './session.testkit.ts';

const FRAME_MS = 50;
const MAX_FRAMES = 3000;

interface TestOptions extends Partial<NewRunOptions> {
  /**
   * Whether the followers' heartbeat checks fire periodically, as in lessons and stored runs.
   * Otherwise each message from the leader restarts a follower's timer, as in a new sandbox run.
   */
  readonly hasFreeChecks?: boolean;
}

/**
 * Opens a new run as the sandbox plays it with the *Details* panel closed. The test drives the
 * clock by calling `frames`.
 */
export function openTestSandbox({ hasFreeChecks, ...options }: TestOptions) {
  const { session, state, frames } = createTestSession(createSandboxScenario());
  openNewRun(session, options);
  if (hasFreeChecks) {
    const { scenario } = state();
    const { timers } = createSandboxScenario().cluster;
    session.open({ ...scenario, cluster: { ...scenario.cluster, timers } }, null);
    session.playback.electFirstLeader();
  }
  session.playback.setPolicy({ ...DEFAULT_POLICY, pacesStops: true });
  const caption = (): string => getCaption(state());

  function put(client = 0, called?: readonly number[]): void {
    const { nodes, clerks } = state().snapshot.world;
    const servers = called ?? nodes.map(({ address }) => address);
    const call = { op: 'put', key: 'a', value: 'x', servers } as const;
    const node = clerks[client]?.address ?? 0;
    session.actions.perform({ type: 'call', node, request: { type: 'call', call } }, '');
    session.playback.autoplay();
  }

  /**
   * Plays until the run is idle. Returns every caption shown, including the final one, with the
   * real time for which each was on screen during playback.
   */
  function playOut(onFrame = (): void => {}): { text: string; ms: number }[] {
    let shown = { text: caption(), ms: 0 };
    const captions = [shown];
    for (let count = 0; state().playing; count++) {
      if (count > MAX_FRAMES) throw new Error('The run does not come to rest.');
      frames(1);
      onFrame();
      shown.ms += FRAME_MS;
      if (caption() === shown.text) continue;
      shown = { text: caption(), ms: 0 };
      captions.push(shown);
    }
    return captions;
  }

  return { session, state, frames, caption, put, playOut };
}
