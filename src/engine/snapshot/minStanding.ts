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

/** How garbage collection stands. With a leader, Min is the first slot kept, and Done the last slot applied. */
export interface MinStanding {
  /** Each server has its own Min. This one was asked for, or else is the best informed of those that run. */
  readonly observer: Address;
  readonly isObserverCutOff: boolean;
  readonly min: number;
  /** The lowest Done that the observer has heard; one below the first slot if a server has reported none. */
  readonly lowestHeard: number;
  /** The servers whose Done has to rise, in the observer's view, before its Min can. Empty if all are level. */
  readonly holders: readonly MinHolder[];
}

export interface MinHolder {
  readonly server: Address;
  /** It is down or out of reach, it is not done with the slot yet, or it is and the news has not arrived. */
  readonly cause: 'fault' | 'behind' | 'unheard';
  /** Its last Done that has reached the observer, or null if none has. */
  readonly heard: number | null;
}

/**
 * Null if no running server hears of the others' progress, as during an election.
 * @param candidates the first of these that has a view is the observer, instead of the best informed server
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

/** The servers that hold Min back for one of these causes. */
export const listHolders = (
  standing: MinStanding | null,
  ...causes: readonly MinHolder['cause'][]
): readonly Address[] =>
  standing?.holders.flatMap(({ server, cause }) => (causes.includes(cause) ? server : [])) ?? [];

/** A Done that a message carries: its sender's own, or the lowest that its sender knows of all servers. */
export interface CarriedDone {
  readonly done: number;
  readonly isRelayed: boolean;
}

/** The Done in this message that let its receiver move to this Min. Null if it carries none. */
export function findCarriedDone(message: ClusterMessage, min: number): CarriedDone | null {
  const relayed = 'allDone' in message ? message.allDone : undefined;
  if (relayed !== undefined && relayed >= min - 1) return { done: relayed, isRelayed: true };
  const { done } = describeMessage(message);
  return done === undefined ? null : { done, isRelayed: false };
}
