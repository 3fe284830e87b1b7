import { sort } from 'd3-array';
import type { ClusterSettings } from '#protocols/api/settings';
import type { ClusterMessage } from '#protocols/api/world';
import { describeMessage, getPresenter } from '#protocols/registry/presenters';
import { getProtocol } from '#protocols/registry/protocols';
import type { Address } from '#simulator/address';
import type { Snapshot } from '../scenario/run.ts';
import { getLogProgress } from './logMarkers.ts';
import { canCall, getCutOffServers } from './obstacles.ts';
import { getServerContext } from './serverView.ts';

/**
 * The state of garbage collection as one server sees it. It uses the MIT lab's terms: Min is the
 * first slot that a server keeps, and Done is the last slot that a server no longer needs. In a
 * protocol with a leader, Done is the last slot applied.
 */
export interface MinStanding {
  /**
   * The server whose view this is, since each server garbage-collects on its own. It is the server
   * that the caller asked for, or else the best informed running server.
   */
  readonly observer: Address;
  readonly isObserverCutOff: boolean;
  readonly min: number;
  /**
   * The lowest Done that the observing server has heard from any server, where Done is the last
   * slot that a server no longer needs. It is one below the first slot if some server has not
   * reported a Done yet.
   */
  readonly lowestHeard: number;
  /**
   * The servers that must report more progress before the observing server can garbage-collect
   * further slots. It is empty if all servers have reported the same progress.
   */
  readonly holders: readonly MinHolder[];
}

export interface MinHolder {
  readonly server: Address;
  /**
   * Why this server holds up garbage collection: it is down or unreachable (`fault`), it still
   * needs the oldest slot kept (`behind`), or it no longer needs that slot but the news has not
   * arrived (`unheard`).
   */
  readonly cause: 'fault' | 'behind' | 'unheard';
  /**
   * The last slot that this server no longer needs (its Done), as far as the observing server has
   * heard. It is null if no such report has arrived.
   */
  readonly heard: number | null;
}

/**
 * Returns the state of garbage collection as one running server sees it. Returns null if no running
 * server receives reports of the others' progress, as during an election.
 * @param candidates the preferred observers. The first one that receives such reports is used. If
 *   none does, the best informed server is used.
 */
export function findMinStanding(
  snapshot: Snapshot,
  settings: ClusterSettings,
  candidates: readonly Address[] = [],
): MinStanding | null {
  const { world, protocol } = snapshot;
  const { first, hasLeader } = getProtocol(protocol);
  const { log } = getPresenter(protocol);
  const running = world.nodes.flatMap(({ address, status }) => (status === 'up' ? address : []));
  const cutOff = world.cuts.length > 0 ? getCutOffServers(snapshot, running) : [];
  const views = running.flatMap((observer) => {
    const view = log.describeGarbageCollection(getServerContext(snapshot, observer), settings);
    const min = getLogProgress(snapshot, observer).firstKept;
    return view.heardProgress.length > 0 ? { ...view, observer, min } : [];
  });
  const [requested] = candidates.flatMap((one) => views.filter(({ observer }) => observer === one));
  const [bestInformed] = sort(
    views,
    ({ observer }) => cutOff.includes(observer),
    ({ min }) => -min,
    ({ blockers }) => blockers.length || Infinity,
  );
  const best = requested ?? bestInformed;
  if (!best) return null;

  const { observer, min, heardProgress, blockers } = best;
  function findCause(server: Address): MinHolder['cause'] {
    if (!canCall(world, observer, server)) return 'fault';
    const { applied, done } = getLogProgress(snapshot, server);
    const reached = (hasLeader ? applied : done) ?? first - 1;
    return reached < min ? 'behind' : 'unheard';
  }
  return {
    observer,
    isObserverCutOff: cutOff.includes(observer),
    min,
    lowestHeard: Math.min(...heardProgress.map(({ slot }) => slot ?? first - 1)),
    holders: blockers.map((server) => ({
      server,
      cause: findCause(server),
      heard: heardProgress.find((one) => one.server === server)?.slot ?? null,
    })),
  };
}

/** Returns the servers that hold up garbage collection for one of the given causes. */
export const listHolders = (
  standing: MinStanding | null,
  ...causes: readonly MinHolder['cause'][]
): readonly Address[] =>
  standing?.holders.flatMap(({ server, cause }) => (causes.includes(cause) ? server : [])) ?? [];

/**
 * A Done value (the last slot that a server no longer needs) that is piggybacked on a message. It
 * is the sender's own Done or, if `isRelayed`, the lowest Done that the sender knows among all
 * servers.
 */
export interface CarriedDone {
  readonly done: number;
  readonly isRelayed: boolean;
}

/**
 * Returns the Done value in a message that let its receiver garbage-collect the slots below `min`,
 * or null if the message carries none. Done is the last slot that a server no longer needs.
 */
export function findCarriedDone(message: ClusterMessage, min: number): CarriedDone | null {
  const relayed = 'allDone' in message ? message.allDone : undefined;
  if (relayed !== undefined && relayed >= min - 1) return { done: relayed, isRelayed: true };
  const { done } = describeMessage(message);
  return done === undefined ? null : { done, isRelayed: false };
}
