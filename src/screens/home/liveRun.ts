import { createStore, type StoreApi } from 'zustand/vanilla';
import { submitClerkCall } from '../../panels/key-value/clerkCalls';
import type { OperationKind } from '../../paxos/kv';
import { renderPhrase } from '../../paxos/phrase';
import type { Scenario } from '../../scenario/format';
import type { Snapshot } from '../../scenario/run';
import { explainRun } from '../../session/explanation/explainRun';
import { describeRestingRun } from '../../session/narration/outcome';
import type { FrameScheduler } from '../../session/playback/clock';
import { getHighestSlot, getLogCell } from '../../session/queries/logCells';
import { createSandboxScenario } from '../../session/sandbox/newRun';
import { createSession, type Session } from '../../session/session';
import { type Address, formatAddress } from '../../sim/address';
import { findEnvelope } from '../../sim/world';
import { createAnnouncer } from './announcer';
import {
  describeCrash,
  describeDrop,
  describeInterruption,
  describeRestart,
  findNews,
  getCrashedServers,
  hasMajority,
} from './news';

/** Each gets a different colour. */
const REQUESTS: readonly (readonly [OperationKind, key: string, value: string])[] = [
  ['put', 'a', '1'],
  ['put', 'b', '2'],
  ['append', 'a', 'z'],
  ['put', 'b', '3'],
  ['put', 'a', '2'],
  ['append', 'a', 'y'],
];

/** Served before the first frame, so that the log is not empty. */
const OPENING_REQUESTS = 2;
/** Once in each round of requests, the proposer crashes in phase 1, which leaves a hole. */
const INTERRUPTED_REQUEST = 3;
/** After this many events the run starts over, which bounds its memory. */
export const MAX_LIVE_EVENTS = 2000;
/** A message takes 0.8 s. */
const SPEED = 0.0125;

/** Home's cluster, which keeps serving requests whatever the visitor does to it. */
export interface LiveRun {
  readonly session: Session;
  readonly sentence: StoreApi<string>;
  setRunning(isRunning: boolean): void;
  /** Crashes the server, or restarts it. */
  toggleServer(server: Address): void;
  dropMessage(id: number): void;
}

export function createLiveRun(frames: FrameScheduler): LiveRun {
  const scenario: Scenario = createSandboxScenario();
  // It has no storage, so it cannot touch what the visitor has saved.
  const session = createSession(scenario, null, {
    frames,
    storage: { load: () => ({}), save: () => {} },
  });
  const { store, playback, actions } = session;
  const sentence = createStore<string>(
    () => 'Three servers agree on the order of a client’s requests.',
  );
  const announcer = createAnnouncer(sentence, frames.now);
  const getSnapshot = (): Snapshot => store.getState().snapshot;
  let sent = 0;
  let isRunning = false;
  let isActing = false;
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
      while (isClientWaiting(getSnapshot()) || getSnapshot().world.wires.length > 0)
        playback.step();
    }
    playback.setSpeed(SPEED);
  }

  function startOver(): void {
    const crashed = getCrashedServers(getSnapshot()).filter((server) => server !== interrupted);
    interrupted = null;
    session.open(scenario, null);
    serveOpeningRequests();
    sendRequest();
    for (const server of crashed) crash(server);
    if (hasMajority(getSnapshot()))
      announcer.announceNow('The cluster starts over with a new log.');
    playback.autoplay();
  }

  function restartInterrupted(): void {
    if (interrupted === null) return;
    restart(interrupted);
    announcer.announce({ text: describeRestart(interrupted), isRoutine: false });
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
    announcer.announceNow(describeInterruption(server, slot));
  }

  /** Gives the cluster something to do, unless it can do nothing without the visitor. */
  function continueWhenIdle(): void {
    if (interrupted !== null) restartInterrupted();
    else if (!isClientWaiting(getSnapshot()) && hasMajority(getSnapshot())) {
      sendRequest();
    } else return;
    playback.autoplay();
  }

  /** Says what came of the faults in the request that has just ended. */
  function announceOutcome(): void {
    const state = store.getState();
    const { actions: faults, requests } = explainRun({ ...state, records: session.record });
    const outcome =
      faults.length > 0 && requests.length > 0 && describeRestingRun(state, session.record);
    if (outcome) announcer.announce({ text: renderPhrase(outcome), isRoutine: false });
  }

  /** The run's own actions are announced where they are made, not as news. */
  function act(action: () => void): void {
    isActing = true;
    action();
    isActing = false;
  }

  /** What the visitor does takes priority over the planned crash. */
  function actForVisitor(action: () => void): void {
    planned = null;
    act(action);
    if (isRunning) playback.autoplay();
  }

  serveOpeningRequests();
  sendRequest();
  session.clock.subscribe(announcer.flush);
  store.subscribe(({ snapshot, autoplay, length }, before) => {
    if (isActing) return;
    if (snapshot !== before.snapshot)
      for (const news of findNews(before.snapshot, snapshot)) announcer.announce(news);
    act(() => {
      if (planned) interruptOnceAllPromised(planned);
      if (length > MAX_LIVE_EVENTS) startOver();
      else if (autoplay === 'waiting') {
        if (before.autoplay !== 'waiting') announceOutcome();
        continueWhenIdle();
      }
    });
  });

  return {
    session,
    sentence,
    setRunning(wanted: boolean): void {
      isRunning = wanted;
      if (wanted) playback.autoplay();
      else playback.pause();
    },
    toggleServer: (server: Address): void =>
      actForVisitor(() => {
        const isCrashed = getCrashedServers(getSnapshot()).includes(server);
        if (isCrashed) restart(server);
        else {
          // Otherwise the visitor's first crash would stop the cluster.
          restartInterrupted();
          crash(server);
        }
        interrupted = null;
        announcer.announceNow(
          isCrashed && hasMajority(getSnapshot())
            ? describeRestart(server)
            : describeCrash(getSnapshot()),
        );
      }),
    dropMessage: (id: number): void =>
      actForVisitor(() => {
        const envelope = findEnvelope(getSnapshot().world, id);
        if (!envelope) return;
        actions.perform({ type: 'drop', wire: id }, 'A message was dropped.');
        announcer.announceNow(describeDrop(envelope));
      }),
  };
}

const isClientWaiting = ({ facts }: Snapshot): boolean => facts.calls.at(-1)?.returnedAt === null;
