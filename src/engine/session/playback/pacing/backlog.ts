/*
 * Speeds up playback while requests are queued. A user who presses *Put* five times does not want
 * five rounds explained phase by phase. So in a run without a script, *Play* treats a routine
 * request that has another queued behind it as a single step, at the same pace as *Keep sending*.
 * *Next phase* still pauses at every phase.
 */

import type { Branch, BranchStep } from '../../../history/branch.ts';
import { findLastAction } from '../../../narration/facts/busyRunQueries.ts';
import { getRequestedAt } from '../../../narration/facts/openRound.ts';
import { listCatchUps } from '../../../narration/facts/slots/catchUps.ts';
import { findLateNews } from '../../../narration/stops/busyNews.ts';
import { toActionStop } from '../../../narration/stops/busyStops.ts';
import type { Milestone } from '../../../narration/stops/milestones.ts';
import { findClusterObstacle } from '../../../snapshot/obstacles.ts';
import { countQueuedCalls, getQueueLength } from '../../../snapshot/queuedCalls.ts';

/**
 * Whether *Play* should skip the caption of this milestone (an event that normally gets one). It
 * skips the routine milestones of a request that has more requests queued behind it.
 */
export function isPassedInBacklog(milestone: Milestone, branch: Branch): boolean {
  const { parts } = milestone;
  if (!parts.every(({ step }) => hasBacklog(step))) return false;
  const { eventIndex, snapshot, trace } = branch;
  const isFreeRun = branch.isScriptOver(eventIndex, snapshot);
  const hasMetFault = findLastAction(branch) > getRequestedAt(trace, eventIndex);
  if (!isFreeRun || hasMetFault || findClusterObstacle(snapshot)) return false;
  const action = toActionStop(milestone);
  if (action) return action.kind === 'request';
  const catchUps = listCatchUps(branch);
  return parts.every((part) => findLateNews(part, catchUps) === null);
}

/**
 * Whether a client gets its reply or sends a new request at this milestone (an event that gets a
 * caption), so that another round begins.
 */
export const turnsToNextRequest = ({ parts }: Milestone): boolean =>
  parts.some(({ kind, step }) => kind === 'answered' || kind === 'action' || startsCall(step));

const startsCall = ({ outcome }: BranchStep): boolean =>
  outcome.explanations.some(({ rule }) => rule === 'clerk.call');

/**
 * Whether every client that is active at this step has more requests queued. A client's last
 * request is therefore explained in full, even while another client still has a queue.
 */
function hasBacklog({ after: { world }, outcome }: BranchStep): boolean {
  const involved = world.clerks.filter(
    ({ address, state }) => state?.context.operation || address === outcome.node,
  );
  return countQueuedCalls(world) > 0 && involved.every((clerk) => getQueueLength(clerk) > 0);
}
