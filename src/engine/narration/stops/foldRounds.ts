/* A server's catching up on many slots has many milestones and one point, so it is folded into one at its start. */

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
  /** The time at which a server last learned one of the missed slots. */
  advancedAt: Micros;
  /**
   * A leader election during the catch-up. Its caption comes at the end, since pausing for it would
   * interrupt the catch-up.
   */
  election: MilestonePart | undefined;
}

interface FoldedCatchUp {
  readonly parts: Parts;
  /** Whether these steps are part of a long catch-up, whose retries never count as futile. */
  readonly isCatchingUp: boolean;
}

/** The time without progress after which a catch-up counts as over, so that it hides nothing later. */
const MAX_STALL = msToMicros(1000);
/**
 * The most events of a catch-up that are played without a pause, which bounds what one press of
 * *Next phase* has to simulate.
 */
const MAX_CATCH_UP_EVENTS = 6000;
const INTERRUPTIONS: readonly MilestoneKind[] = ['action', 'violation', 'caption'];

/**
 * Creates a function that replaces the many milestones of a long catch-up by one at its start. It
 * must be given every group of simultaneous steps with its parts, in order.
 */
export function createCatchUpFolder(): (
  group: readonly BranchStep[],
  parts: Parts,
) => FoldedCatchUp {
  let current: OpenFold | null = null;
  /** Whether the scan has passed an action or the run's start. Until then, it may have begun in the middle of a catch-up. */
  let hasSeenStart = false;
  /**
   * Whether the last catch-up stopped making progress. A server's further prepares then start no
   * new catch-up, or playback would never end.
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

/** The last election among these parts whose winner leads afterwards. In PMMC, a candidate may be preempted as it is elected. */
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
 * The servers that have missed many slots, with those slots, if the server that takes `step` is
 * among them. Empty otherwise. One caption covers all their catch-ups.
 */
function listLongLags({ missedByServer = [], step }: MilestonePart): readonly MissedSlots[] {
  const long = missedByServer.filter(({ missing }) => isLongCatchUp(missing.length));
  return long.some(({ server }) => server === step.outcome.node) ? long : [];
}

const countMissing = (lags: readonly MissedSlots[]): number =>
  sum(lags, ({ missing }) => missing.length);
