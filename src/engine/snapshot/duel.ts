/*
 * Detects duels, in which proposers keep preempting each other because they all retry after the
 * same timeout.
 */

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

/**
 * Returns the proposers' retry timeout in milliseconds if it is fixed. Returns null if it is random
 * or doubles after each retry.
 */
export function getFixedRetryMs({ protocol, world }: Snapshot): number | null {
  const { retry, retryMax, retryCap } = getTimeouts(protocol, world.timerMs);
  return retry !== undefined && retryMax === retry && retryCap === retry ? retry : null;
}

/**
 * Detects dueling proposers: several servers that compete for a slot with no chosen value, all with
 * the same fixed retry timeout. It counts as a duel only if that timeout is longer than a normal
 * round trip, so that a lone proposer would succeed. Returns null if there is no duel. Only a
 * simulation can show whether a duel lasts forever.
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

/**
 * The number of retries after which a duel between proposers is considered a livelock. Two
 * proposers that can finish do so in fewer retries.
 */
const MIN_FUTILE_RETRIES = 3;

/**
 * Whether dueling proposers have retried often enough to count as a livelock. This requires a
 * network with a fixed delay and no loss, in which chance cannot end the duel.
 */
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

/**
 * Returns the running servers that are so slow that a round trip to them takes longer than the
 * retry timeout of the dueling proposers.
 */
export function listTooSlowServers({ world }: Snapshot, { retryMs }: Duel): readonly Address[] {
  const [usualDelay] = world.weather.delay;
  return world.nodes
    .filter((node) => node.isSlow && node.status === 'up')
    .filter((node) => usualDelay + getDelayRange(world.weather, [node])[0] > retryMs)
    .map(({ address }) => address);
}

/**
 * Returns the duel between proposers that was in progress in `before`, if the retry timeout is no
 * longer fixed in `after`. Otherwise returns null.
 */
export const findInterruptedDuel = (before: Snapshot, after: Snapshot): Duel | null =>
  getFixedRetryMs(after) === null ? findDuel(before) : null;

/**
 * Returns the one-click fix for dueling proposers, which switches on random backoff. It keeps the
 * current retry timeout as the first one, and adds the usual random spread and doubling.
 */
export function createBackoffRemedy({ protocol }: Snapshot, { retryMs: retry }: Duel): Remedy {
  const { retryMax = retry, retryCap = retry } = getTimeouts(protocol, { retry });
  return {
    label: 'Switch on random backoff',
    description: 'Switched on random backoff.',
    events: [{ type: 'timeouts', timerMs: { retryMax, retryCap } }],
  };
}
