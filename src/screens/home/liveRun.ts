import { submitClerkCall } from '../../panels/key-value/clerkCalls';
import type { OperationKind } from '../../paxos/kv';
import type { Scenario } from '../../scenario/format';
import type { Snapshot } from '../../scenario/run';
import { getCaption } from '../../session/narration/caption';
import { findClusterObstacle } from '../../session/narration/obstacles';
import type { FrameScheduler } from '../../session/playback/clock';
import { isAtRest } from '../../session/playback/rest';
import { getHighestSlot, getLogCell } from '../../session/queries/logCells';
import { createSandboxScenario, SANDBOX_SPEED } from '../../session/sandbox/newRun';
import type { PerformAction } from '../../session/sandbox/userActions';
import { createSession, type Session } from '../../session/session';
import type { SessionState } from '../../session/state';
import { type Address, formatAddress } from '../../sim/address';

/** Each gets a different colour. */
const REQUESTS: readonly (readonly [OperationKind, key: string, value: string])[] = [
  ['put', 'a', '1'],
  ['put', 'b', '2'],
  ['append', 'a', 'z'],
  ['put', 'b', '3'],
  ['put', 'a', '2'],
  ['append', 'a', 'y'],
];

/** Served before the first frame, which shows the last one's whole round. */
const OPENING_REQUESTS = 2;
/** Once in each round of requests, the proposer crashes in phase 1, which leaves a hole. */
const INTERRUPTED_REQUEST = 3;
/** After this many events the run starts over, which bounds its memory. */
export const MAX_LIVE_EVENTS = 2000;
/** In real time: how long a milestone's caption stays at least, and an outcome. */
const READING_MS = { milestone: 2000, outcome: 3500 };

/** Home's cluster, which keeps serving requests whatever the visitor does to it. */
export interface LiveRun {
  readonly session: Session;
  /** The sandbox's caption, for a visitor who knows nothing yet. */
  getSentence(state: SessionState): string;
  /** Whether this is still the first frame, which shows a whole round at once. */
  isOpening(state: SessionState): boolean;
  setRunning(isRunning: boolean): void;
  /** The run holds still while the visitor points at an arrow. */
  setPointing(isPointing: boolean): void;
  /** Makes the visitor's action. While paused, it goes straight to the outcome. */
  readonly perform: PerformAction;
}

export function createLiveRun(frames: FrameScheduler): LiveRun {
  const scenario: Scenario = createSandboxScenario();
  // It has no storage, so it cannot touch what the visitor has saved.
  const session = createSession(scenario, null, {
    frames,
    storage: { load: () => ({}), save: () => {} },
  });
  const { store, playback, actions } = session;
  const getSnapshot = (): Snapshot => store.getState().snapshot;
  let sent = 0;
  let isRunning = false;
  let isPointing = false;
  let isActing = false;
  /** What the visitor sees first. */
  let opening: Snapshot | null = null;
  /** The proposer that is about to crash, and its instance. */
  let planned: { readonly server: Address; readonly slot: number } | null = null;
  /** The server that this run crashed, and so restarts. The visitor's crashes last. */
  let interrupted: Address | null = null;

  const crash = (node: Address): boolean =>
    actions.perform({ type: 'crash', node }, `${formatAddress(node)} crashed.`);
  const restart = (node: Address): boolean =>
    actions.perform({ type: 'restart', node }, `${formatAddress(node)} restarted.`);

  function sendRequest(): void {
    const snapshot = getSnapshot();
    const crashed = getCrashedServers(snapshot);
    const up = snapshot.world.nodes
      .map(({ address }) => address)
      .filter((one) => !crashed.includes(one));
    const first = up[Math.floor(sent / REQUESTS.length) % up.length] as Address;
    const turn = sent++ % REQUESTS.length;
    const [op, key, value] = REQUESTS[turn] as (typeof REQUESTS)[number];
    planned =
      turn === INTERRUPTED_REQUEST && crashed.length === 0
        ? { server: first, slot: getHighestSlot(snapshot) + 1 }
        : null;
    const clerk = snapshot.world.clerks[0]?.address as Address;
    submitClerkCall(session, { clerk, op, key, value, first, only: false, autoplay: false });
  }

  function serveOpeningRequests(): void {
    sent = 0;
    while (sent < OPENING_REQUESTS) {
      sendRequest();
      while (!isAtRest({ ...session.record, ...store.getState() })) playback.step();
    }
    playback.showPhaseCaption();
    playback.setSpeed(SANDBOX_SPEED);
  }

  function startOver(): void {
    const crashed = getCrashedServers(getSnapshot()).filter((server) => server !== interrupted);
    interrupted = null;
    session.open(scenario, null);
    serveOpeningRequests();
    sendRequest();
    for (const server of crashed) crash(server);
    playback.autoplay();
  }

  function restartInterrupted(): void {
    if (interrupted === null) return;
    // A click in the past may have taken the crash back.
    if (getCrashedServers(getSnapshot()).includes(interrupted)) restart(interrupted);
    interrupted = null;
  }

  function interruptOnceAllPromised({ server, slot }: NonNullable<typeof planned>): void {
    const snapshot = getSnapshot();
    if (
      snapshot.world.nodes.some(
        ({ address }) => getLogCell(snapshot, address, slot).state !== 'promised',
      )
    )
      return;
    [planned, interrupted] = [null, server];
    crash(server);
  }

  /** Gives the cluster something to do, unless it can do nothing without the visitor. */
  function continueWhenIdle(): void {
    if (interrupted !== null) restartInterrupted();
    else if (!isClientWaiting(getSnapshot()) && !findClusterObstacle(getSnapshot())) sendRequest();
    else return;
    playback.autoplay();
  }

  /** Leaves time to read the outcome, unless the run is paused or goes on meanwhile. */
  function continueAfterReading(): void {
    const [resting, since] = [getSnapshot(), frames.now()];
    frames.request(function wait() {
      if (store.getState().player !== 'resting' || getSnapshot() !== resting) return;
      if (frames.now() - since < READING_MS.outcome) frames.request(wait);
      else act(continueWhenIdle);
    });
  }

  function getSentence(state: SessionState): string {
    const { snapshot, captionTopic: topic } = state;
    const obstacle = findClusterObstacle(snapshot);
    if (obstacle) return `${obstacle.text} ${obstacle.remedy?.label}.`;
    if (snapshot === opening) return 'A majority accepted b=2, so every server adds it to its log.';
    // The first request is told without a word about Min.
    const parts =
      typeof topic === 'object' && sent === OPENING_REQUESTS + 1
        ? topic.parts.filter(({ kind }) => kind !== 'min')
        : [];
    const isAbridged =
      typeof topic === 'object' && parts.length > 0 && parts.length < topic.parts.length;
    return getCaption(
      isAbridged ? { ...state, captionTopic: { ...topic, parts } } : state,
      session.record,
    );
  }

  /** The run's own actions must not set off further ones. */
  function act(action: () => void): void {
    isActing = true;
    action();
    isActing = false;
  }

  /** What the visitor does takes priority over the planned crash. */
  const perform: PerformAction = (action, description, eventIndex) => {
    planned = null;
    let isPerformed = false;
    act(() => {
      // Otherwise the visitor's first crash would stop the cluster.
      if (action?.type === 'crash' && eventIndex === undefined) restartInterrupted();
      if (action && 'node' in action && action.node === interrupted) interrupted = null;
      isPerformed = actions.perform(action, description, eventIndex);
    });
    if (isRunning) playback.autoplay();
    else playback.finish();
    return isPerformed;
  };

  function playOrPause(): void {
    if (isRunning && !isPointing) playback.autoplay();
    else playback.pause();
  }

  serveOpeningRequests();
  opening = getSnapshot();
  playback.setPolicy({
    afterAction: 'plays',
    playDrives: 'clock',
    readingMs: READING_MS.milestone,
  });
  store.subscribe(({ player, length }, before) => {
    if (isActing) return;
    if (planned) act(() => planned && interruptOnceAllPromised(planned));
    if (length > MAX_LIVE_EVENTS) act(startOver);
    else if (player === 'resting' && before.player !== 'resting') continueAfterReading();
  });

  return {
    session,
    getSentence,
    isOpening: ({ snapshot }) => snapshot === opening,
    setRunning(wanted: boolean): void {
      isRunning = wanted;
      playOrPause();
    },
    setPointing(wanted: boolean): void {
      if (wanted === isPointing) return;
      isPointing = wanted;
      if (isRunning) playOrPause();
    },
    perform,
  };
}

const isClientWaiting = ({ facts }: Snapshot): boolean => facts.calls.at(-1)?.returnedAt === null;

const getCrashedServers = ({ world }: Snapshot): readonly Address[] =>
  world.nodes.flatMap(({ address, status }) => (status === 'crashed' ? address : []));
