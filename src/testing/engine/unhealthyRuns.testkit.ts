/*
 * Runs that stay faulty or overloaded for any chosen length. `npm run bench -- steps` times them, and
 * tests count their function calls.
 */

import { buildLog } from '#coursework/log-setup/buildLog';
import { PRESETS, type Preset } from '#coursework/log-setup/presets';
import { type Branch, createBranch } from '#engine/history/branch';
import { hasBusyClient, hasMessageInFlight } from '#engine/history/visibleChanges';
import type { Scenario } from '#engine/scenario/format/index';
import { createRun } from '#engine/scenario/run';
import { runGeneratorToEnd } from '#engine/scenario/sharing/replay';
import { createExperimentScenario, getExperiments } from '#engine/session/experiments/experiments';
import { simulateFirstElection } from '#engine/session/playback/firstElection';
import { createLogCluster, createLogScenario } from '#engine/session/sandbox/logRun';
import {
  createLibraryScenario,
  createNewRun,
  createSandboxScenario,
  getUsualTimers,
} from '#engine/session/sandbox/newRun';
import { getLeaders } from '#engine/snapshot/requestOutlook';
import type { ProtocolName } from '#protocols/api/settings';
import type { ClusterCall } from '#protocols/api/world';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import type { Address } from '#simulator/address';
import type { UntimedEvent } from '#simulator/events';

export interface UnhealthyRun {
  readonly name: string;
  readonly protocols: readonly ProtocolName[];
  /**
   * Plays the run, and returns its branch at a point where the cluster is still busy.
   * @param scale 1 for the usual length, and 10 for ten times that
   */
  play(protocol: ProtocolName, scale: number): Branch;
}

/** The number of events, at scale 1, in a run that never ends by itself. */
const USUAL_EVENTS = 500;
/** The number of requests, at scale 1, in a run whose length is measured in requests. */
const USUAL_REQUESTS = 50;
const KEYS = ['a', 'b', 'c'];

/**
 * For each protocol, timeouts that cause a livelock. A round trip takes 20 ms, so no ballot lasts
 * long enough to finish.
 */
const SHORT_TIMEOUTS: Readonly<Record<ProtocolName, Readonly<Record<string, number>>>> = {
  basic: { retry: 15, retryMax: 15, retryCap: 15 },
  multi: { election: 8, electionMax: 10 },
  pmmc: { election: 2, electionMax: 4 },
};

function open(scenario: Scenario): Branch {
  const branch = createBranch(createRun(scenario, { lenient: true }));
  for (const event of simulateFirstElection(branch.run)) branch.apply(event);
  return branch;
}

export function openSandbox(protocol: ProtocolName, clerks = 1, peers = 3): Branch {
  const scenario = createNewRun(createSandboxScenario(), { protocol, clerks, peers });
  return open({ ...scenario, cluster: { ...scenario.cluster, timers: getUsualTimers(protocol) } });
}

export function act(branch: Branch, action: UntimedEvent<ClusterCall>): void {
  branch.apply({ ...action, at: branch.snapshot.world.now });
}

export function playUntil(branch: Branch, isReached: () => boolean): Branch {
  while (!isReached()) if (!branch.forward()) throw new Error('The run ended early.');
  return branch;
}

export function playEvents(branch: Branch, count: number): Branch {
  const end = branch.length + count;
  return playUntil(branch, () => branch.length >= end);
}

export const listServers = ({ snapshot }: Branch): Address[] =>
  snapshot.world.nodes.map(({ address }) => address);

/** Returns a server that is not a leader. */
function findFollower(branch: Branch): Address {
  const leaders = getLeaders(branch.snapshot.world);
  return listServers(branch).findLast((server) => !leaders.includes(server)) as Address;
}

/** Queues `count` Puts at a client, as *Send many requests…* does. */
export function sendPuts(branch: Branch, client: number, count: number, servers: Address[]): void {
  const node = branch.snapshot.world.clerks[client]?.address as Address;
  const calls = Array.from({ length: count }, (_, i) => {
    const key = KEYS[i % KEYS.length] as string;
    return { op: 'put', key, value: `v${client}.${i}`, servers, pauseMs: 1 } as const;
  });
  act(branch, { type: 'call', node, request: { type: 'workload', calls } });
}

/** The most requests that *Send many requests…* sends at once. */
const MAX_BATCH = 200;

/** Sends `count` Puts from the first client, in batches, and plays until all are answered. */
export function playPuts(branch: Branch, count: number, servers: Address[]): void {
  for (let sent = 0; sent < count; sent += MAX_BATCH) {
    sendPuts(branch, 0, Math.min(MAX_BATCH, count - sent), servers);
    playUntil(branch, () => !hasBusyClient(branch.snapshot.world));
  }
}

/**
 * Plays `count` Puts, and then the first 200 events of one more batch. That ending is the same
 * whatever `count` is, so runs of different lengths can be compared.
 */
function playLoad(branch: Branch, count: number, servers = listServers(branch)): Branch {
  playPuts(branch, count, servers);
  sendPuts(branch, 0, USUAL_REQUESTS, servers);
  return playEvents(branch, 200);
}

/**
 * Crashes a follower and then plays this many requests. Returns the run's branch and the crashed
 * server.
 */
export function playWithCrashedServer(protocol: ProtocolName, requests: number): [Branch, Address] {
  const branch = openSandbox(protocol);
  const crashed = findFollower(branch);
  act(branch, { type: 'crash', node: crashed });
  playPuts(branch, requests, listServers(branch));
  return [branch, crashed];
}

export const UNHEALTHY_RUNS: readonly UnhealthyRun[] = [
  {
    name: 'duel',
    protocols: ['basic'],
    play(protocol, scale) {
      const duel = getExperiments(protocol).find(({ id }) => id === 'duel');
      if (!duel) throw new Error(`There is no duel in ${protocol}.`);
      const { cluster } = createSandboxScenario();
      return playEvents(open(createExperimentScenario(duel, cluster)), USUAL_EVENTS * scale);
    },
  },
  {
    name: 'livelock',
    protocols: PROTOCOL_NAMES,
    play(protocol, scale) {
      const branch = openSandbox(protocol);
      act(branch, { type: 'timeouts', timerMs: SHORT_TIMEOUTS[protocol] });
      // PMMC's elections go on only while its leaders have something to propose.
      sendPuts(branch, 0, MAX_BATCH, listServers(branch));
      return playEvents(branch, USUAL_EVENTS * scale);
    },
  },
  {
    name: 'minority',
    protocols: PROTOCOL_NAMES,
    play(protocol, scale) {
      const branch = openSandbox(protocol, 1, 5);
      const servers = listServers(branch);
      const [leader = 1] = getLeaders(branch.snapshot.world);
      const minority = [leader, servers.find((server) => server !== leader) as Address];
      const majority = servers.filter((server) => !minority.includes(server));
      act(branch, { type: 'partition', groups: [minority, majority] });
      sendPuts(branch, 0, 1, minority);
      return playEvents(branch, USUAL_EVENTS * scale);
    },
  },
  {
    name: 'crashed server',
    protocols: PROTOCOL_NAMES,
    play(protocol, scale) {
      const [branch] = playWithCrashedServer(protocol, USUAL_REQUESTS * scale);
      return playLoad(branch, 0);
    },
  },
  {
    name: 'catch-up',
    protocols: PROTOCOL_NAMES,
    play(protocol, scale) {
      const [branch, crashed] = playWithCrashedServer(protocol, USUAL_REQUESTS * scale);
      act(branch, { type: 'restart', node: crashed });
      const { notables } = branch.trace;
      const hasLearned = (): boolean =>
        notables.at(-1)?.kind === 'decide' && notables.at(-1)?.server === crashed;
      const restartedAt = branch.length;
      return playUntil(branch, () => hasLearned() || branch.length > restartedAt + 100 * scale);
    },
  },
  {
    name: 'lossy network',
    protocols: PROTOCOL_NAMES,
    play(protocol, scale) {
      const branch = openSandbox(protocol);
      const weather = { ...branch.snapshot.world.weather, loss: 0.2, replyLoss: 0.2 };
      act(branch, { type: 'weather', weather });
      return playLoad(branch, USUAL_REQUESTS * scale);
    },
  },
  {
    name: '30 clients',
    protocols: PROTOCOL_NAMES,
    play(protocol, scale) {
      const branch = openSandbox(protocol, 30);
      const sendFromAll = (count: number): void => {
        for (let client = 0; client < 30; client++)
          sendPuts(branch, client, count, listServers(branch));
      };
      sendFromAll(scale);
      playUntil(branch, () => !hasBusyClient(branch.snapshot.world));
      sendFromAll(1);
      return playEvents(branch, 200);
    },
  },
  {
    name: 'library',
    protocols: ['basic'],
    play(_protocol, scale) {
      // Nobody calls Done, so every instance is kept.
      const branch = open(createLibraryScenario());
      const start = (seq: number): void => {
        const request = { type: 'start', seq, value: `v${seq}` } as const;
        act(branch, { type: 'call', node: 1 + (seq % 3), request });
      };
      const count = USUAL_REQUESTS * scale;
      for (let seq = 0; seq < count; seq++) {
        start(seq);
        playUntil(branch, () => !hasMessageInFlight(branch.snapshot.world));
      }
      for (let seq = count; seq < count + 3; seq++) start(seq);
      return branch;
    },
  },
  {
    name: 'from a log',
    protocols: ['basic', 'multi'],
    play(protocol, scale) {
      // The log has two holes, and S3 stays down, so nothing is forgotten.
      const { rows } = (PRESETS[0] as Preset).log;
      const log = { rows, crashed: [3] };
      const built = runGeneratorToEnd(buildLog(log, createLogCluster(protocol, rows.length)));
      if ('reason' in built) throw new Error(built.reason);
      const branch = createBranch(createRun(createLogScenario(built, log), { lenient: true }));
      return playLoad(branch, USUAL_REQUESTS * scale);
    },
  },
];

export function playUnhealthyRun(name: string, protocol: ProtocolName, scale: number): Branch {
  const run = UNHEALTHY_RUNS.find((one) => one.name === name);
  if (!run) throw new Error(`There is no run called "${name}".`);
  return run.play(protocol, scale);
}
