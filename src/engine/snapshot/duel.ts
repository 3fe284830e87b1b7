/* Proposers that preempt each other because they all retry after the same time. */

import type { Address } from '#simulator/address';
import { getDelayRange } from '#simulator/network';
import { hasSlowServer } from '#simulator/world';
import { getSlotFacts } from '../safety/recordFacts.ts';
import type { Snapshot } from '../scenario/run.ts';
import { getCurrentAcceptors } from './cutOff.ts';
import { getHighestSlot } from './logCells.ts';
import { isUp } from './obstacles.ts';
import type { Remedy } from './remedies.ts';
import { getProposers } from './requestOutlook.ts';
import { getTimeouts } from './timeouts.ts';

export interface Duel {
  readonly slot: number;
  readonly rivals: readonly Address[];
  readonly retryMs: number;
}

/** The retry timeout, if it is neither random nor doubled. */
export function getFixedRetryMs({ protocol, world }: Snapshot): number | null {
  const { retry, retryMax, retryCap } = getTimeouts(protocol, world.timerMs);
  return retry !== undefined && retryMax === retry && retryCap === retry ? retry : null;
}

/**
 * The proposers that compete for an open slot with one fixed timeout, which would be long enough for
 * any of them alone if no server were slow. Only a simulation can tell whether they go on for ever.
 */
export function findDuel(snapshot: Snapshot): Duel | null {
  const { world, facts } = snapshot;
  const retryMs = getFixedRetryMs(snapshot);
  if (retryMs === null || world.delivery === 'manual') return null;
  const [, longestDelay] = world.weather.delay;
  const slot = getHighestSlot(snapshot);
  const rivals = getProposers(world, slot).filter((server) => isUp(world, server));
  const isOpen = getSlotFacts(facts, slot).chosen.length === 0;
  return isOpen && rivals.length > 1 && retryMs > 2 * longestDelay
    ? { slot, rivals, retryMs }
    : null;
}

/** Two proposers that can finish do so within fewer retries than this. */
const MIN_FUTILE_RETRIES = 3;

/** Whether a duel has shown its pattern, on a network in which nothing is left to chance. */
export function isSteadyDuel(snapshot: Snapshot, retries: number): boolean {
  const { delay, loss, replyLoss } = snapshot.world.weather;
  const isEven = delay[0] === delay[1] && loss + replyLoss === 0;
  const duel = isEven && retries >= MIN_FUTILE_RETRIES ? findDuel(snapshot) : null;
  if (!duel || !hasSlowServer(snapshot.world)) return duel !== null;
  // A proposer may still finish without the slow server, unless every running server is needed.
  const up = snapshot.world.nodes.filter(({ status }) => status === 'up');
  const isBare = up.length === getCurrentAcceptors(snapshot).majority;
  return isBare && listTooSlowServers(snapshot, duel).length > 0;
}

/** The running servers that are so slow that a round trip to them takes longer than the duel's timeout. */
export function listTooSlowServers({ world }: Snapshot, { retryMs }: Duel): readonly Address[] {
  const [usualDelay] = world.weather.delay;
  return world.nodes
    .filter((node) => node.isSlow && node.status === 'up')
    .filter((node) => usualDelay + getDelayRange(world.weather, [node])[0] > retryMs)
    .map(({ address }) => address);
}

/** The duel that was under way if this change of state has taken away its fixed timeout. */
export const findInterruptedDuel = (before: Snapshot, after: Snapshot): Duel | null =>
  getFixedRetryMs(after) === null ? findDuel(before) : null;

/** Keeps the first timeout, and gives it the usual random spread and doubling. */
export function createBackoffRemedy({ protocol }: Snapshot, { retryMs: retry }: Duel): Remedy {
  const { retryMax = retry, retryCap = retry } = getTimeouts(protocol, { retry });
  return {
    label: 'Switch on random backoff',
    description: 'Switched on random backoff.',
    events: [{ type: 'timeouts', timerMs: { retryMax, retryCap } }],
  };
}
