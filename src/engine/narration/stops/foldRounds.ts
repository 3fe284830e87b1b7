/*
 * Merges the captions of a long catch-up. A server that catches up on many slots causes many events
 * that would each get a caption. They all make the same point, so they are replaced by one caption
 * at the start of the catch-up.
 */

import { sum } from 'd3-array';
import type { Address } from '#simulator/address';
import { type Micros, msToMicros } from '#simulator/time';
import type { BranchStep } from '../../history/branch.ts';
import { getNotableKind } from '../../history/visibleChanges.ts';
import { isMissing } from '../../snapshot/missingSlots.ts';
import { getLeaders } from '../../snapshot/requestOutlook.ts';
import { isLongCatchUp } from '../facts/slots/catchUps.ts';
import type { MissedSlots } from './followLags.ts';
import type { MilestoneKind, MilestonePart } from './milestoneParts.ts';

type Parts = readonly MilestonePart[];

interface OpenFold {
  readonly firstEvent: number;
  lags: readonly MissedSlots[];
  /** The time at which a lagging server last learned one of the slots that it missed. */
  advancedAt: Micros;
  /**
   * A leader election that happened during the catch-up. Its caption is shown at the end, because
   * pausing for it would interrupt the catch-up.
   */
  election: MilestonePart | undefined;
}

interface FoldedCatchUp {
  readonly parts: Parts;
  /**
   * Whether these steps are part of a server's catch-up on many slots. Retries during such a
   * catch-up never count as futile.
   */
  readonly isCatchingUp: boolean;
}

/**
 * If a lagging server learns nothing for this long, its catch-up counts as over, so that it no
 * longer suppresses the captions of later events.
 */
const MAX_STALL = msToMicros(1000);
/**
 * The maximum number of events of a server's catch-up that are played without a pause. This bounds
 * what one press of *Next phase* has to simulate.
 */
const MAX_CATCH_UP_EVENTS = 6000;
const INTERRUPTIONS: readonly MilestoneKind[] = ['action', 'violation', 'caption'];

/**
 * Creates a function that replaces the many captions of a server's long catch-up with a single
 * caption at its start. The function must be called with every group of simultaneous steps and its
 * captioned events (`parts`), in order.
 */
export function createCatchUpFolder(): (
  group: readonly BranchStep[],
  parts: Parts,
) => FoldedCatchUp {
  let current: OpenFold | null = null;
  /**
   * Whether the steps seen so far include an action or the start of the run. Until they do, the
   * scan may have begun in the middle of a catch-up.
   */
  let hasSeenStart = false;
  /**
   * Whether the last catch-up stopped making progress. If so, further prepares from the lagging
   * server are not treated as a new catch-up. A server that retries forever would otherwise keep
   * playback from ending.
   */
  let hasStalled = false;

  function advance(fold: OpenFold, group: readonly BranchStep[]): void {
    const { after } = group.at(-1) as BranchStep;
    const { lags } = fold;
    if (!lags.some(({ server }) => group.some((step) => hasDecided(step, server)))) return;
    fold.lags = lags.map(({ server, missing }) => ({
      server,
      missing: missing.filter((slot) => isMissing(after, server, slot)),
    }));
    if (countMissing(fold.lags) < countMissing(lags)) fold.advancedAt = after.world.now;
  }

  return (group, parts) => {
    const first = group[0] as BranchStep;
    const isInterrupted = parts.some(({ kind }) => INTERRUPTIONS.includes(kind));
    hasSeenStart ||= isInterrupted || first.eventIndex === 1;
    if (isInterrupted) hasStalled = false;
    else if (current) hasStalled = isStalled(current, first);
    if (isInterrupted || (current && isOver(current, first))) current = null;
    if (isInterrupted) return { parts, isCatchingUp: false };
    if (current) {
      advance(current, group);
      const election = findElection(parts) ?? current.election;
      current.election = election;
      const isComplete = countMissing(current.lags) === 0;
      return { parts: isComplete && election ? [election] : [], isCatchingUp: true };
    }

    for (const part of parts) {
      if (hasStalled && part.kind !== 'catchUp') continue;
      const lags = listLongLags(part);
      if (lags.length === 0) continue;
      current = {
        lags,
        firstEvent: first.eventIndex,
        advancedAt: first.event.at,
        election: undefined,
      };
      const fold = { kind: 'catchUp', lags } as const;
      const opening = { ...part, kind: 'catchUp', fold } as const;
      const election = findElection(parts);
      const told = election ? [opening, election] : [opening];
      advance(current, group);
      return { parts: hasSeenStart ? told : [], isCatchingUp: true };
    }
    return { parts, isCatchingUp: false };
  };
}

/**
 * Returns the last election among these events whose winner is leader afterwards. In PMMC, a
 * candidate may be preempted at the moment that it is elected.
 */
const findElection = (parts: Parts): MilestonePart | undefined =>
  parts.findLast(
    ({ kind, step: { after, outcome } }) =>
      kind === 'elected' && getLeaders(after.world).includes(outcome.node ?? 0),
  );

const isStalled = ({ advancedAt }: OpenFold, step: BranchStep): boolean =>
  step.event.at - advancedAt > MAX_STALL;

function isOver(fold: OpenFold, step: BranchStep): boolean {
  const isTooLong = step.eventIndex - fold.firstEvent > MAX_CATCH_UP_EVENTS;
  return countMissing(fold.lags) === 0 || isStalled(fold, step) || isTooLong;
}

/** Whether the server learns a decision in this step. */
export const hasDecided = ({ outcome }: BranchStep, server: Address): boolean =>
  outcome.node === server &&
  outcome.explanations.some(({ rule }) => getNotableKind(rule) === 'decide');

/**
 * If the server that takes this step has missed many slots, returns all servers that have missed
 * many slots, each with its missed slots. One caption then covers all their catch-ups. Otherwise
 * returns an empty list.
 */
function listLongLags({ missedByServer = [], step }: MilestonePart): readonly MissedSlots[] {
  const long = missedByServer.filter(({ missing }) => isLongCatchUp(missing.length));
  return long.some(({ server }) => server === step.outcome.node) ? long : [];
}

const countMissing = (lags: readonly MissedSlots[]): number =>
  sum(lags, ({ missing }) => missing.length);
