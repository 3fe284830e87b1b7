/*
 * Decides which events get a caption while the *Keep sending* switch generates requests
 * continuously. Only events that do not occur in a routine round get one, such as a retry or an
 * election.
 */

import { getServerState } from '#protocols/api/world';
import { describeMessage } from '#protocols/registry/presenters';
import { isHole, isProposingInSlot } from '#protocols/registry/serverQueries';
import { listServers } from '../../snapshot/connectedServers.ts';
import { findClusterObstacle, getCutOffServers } from '../../snapshot/obstacles.ts';
import { getLeaders } from '../../snapshot/requestOutlook.ts';
import { isAdopted } from '../facts/ballots/adoptionFacts.ts';
import { hasAbsentServer, losesMessages } from '../facts/busyRunQueries.ts';
import type { CatchUp } from '../facts/slots/catchUps.ts';
import { isUndecided } from '../facts/slots/slotFacts.ts';
import type { MilestonePart } from './milestoneParts.ts';

/**
 * A kind of event that gets its own caption while the *Keep sending* switch is on. Each kind gets a
 * caption only once after each fault or repair.
 */
export type News =
  | 'clientRetry'
  | 'serverRetry'
  | 'futileRetry'
  | 'election'
  | `elected ${number}`
  | 'hole'
  | 'holeFilling'
  | 'adoption'
  | `catchUp ${number}`
  | 'min';

/**
 * Classifies an event during the recovery from a fault or repair, to decide whether it gets a
 * caption while the *Keep sending* switch is on. Returns null if the event is routine.
 */
export function findNews(part: MilestonePart, catchUps: readonly CatchUp[]): News | null {
  const { kind, step } = part;
  const node = step.outcome.node ?? 0;
  switch (kind) {
    case 'request':
    case 'prepare':
    case 'accept': {
      const attempt = findAttempt(part);
      return attempt !== null && isFutile(part) ? 'futileRetry' : attempt;
    }
    case 'elected':
      // In PMMC, a candidate may be preempted as it is elected.
      return getLeaders(step.after.world).includes(node) ? `${kind} ${node}` : null;
    case 'catchUp':
      return `${kind} ${node}`;
    case 'hole':
      return isInMissedSlot(part, catchUps) ? null : kind;
    case 'min':
      // After a repair, the only collection that is a milestone frees what a server had missed.
      return catchUps.length > 0 ? kind : null;
    default:
      return null;
  }
}

/**
 * Returns why an event deserves a caption while clients are sending requests without pause, or null
 * if it deserves none. Unlike `findNews`, it is for times when the cluster is not recovering from a
 * fault that the user caused. It therefore ignores most retries, gaps in the log and adopted values,
 * which competing clients and a lossy network cause all the time.
 */
export function findLateNews(part: MilestonePart, catchUps: readonly CatchUp[]): News | null {
  const { kind, step, fold } = part;
  const news = findNews(part, catchUps);
  if (kind === 'min' || fold?.kind === 'catchUp') return news;
  if (kind === 'catchUp') return isInMissedSlot(part, catchUps) ? news : null;
  if (losesMessages(step.after)) return null;
  if (kind === 'request') return hasAbsentServer(step.after) ? news : null;
  return kind === 'elected' || news === 'election' ? news : null;
}

function findAttempt({ kind, step, sent, slot }: MilestonePart): News | null {
  const { outcome, before } = step;
  if (kind === 'request')
    return outcome.explanations.some(({ rule }) => rule === 'clerk.retry') ? 'clientRetry' : null;
  const isResent = sent !== undefined && describeMessage(sent.message).routine === 'retry';
  if (slot === undefined) return isResent ? null : 'election';
  // A round in a decided slot is part of a catch-up or a takeover, which has its own stop.
  if (!isUndecided(before, slot)) return null;
  if (isResent) return 'serverRetry';
  if (kind === 'accept') return isAdopted(outcome, slot) ? 'adoption' : null;
  const state = getServerState(before.world, outcome.node ?? 0);
  if (state && isProposingInSlot(state, slot)) return 'serverRetry';
  return state && isHole(state, slot) ? 'holeFilling' : null;
}

const isInMissedSlot = (
  { step, slot = -1 }: MilestonePart,
  catchUps: readonly CatchUp[],
): boolean =>
  catchUps.some(({ server, missed }) => server === step.outcome.node && missed.includes(slot));

const isFutile = ({ step: { after, outcome } }: MilestonePart): boolean =>
  findClusterObstacle(after) !== null ||
  getCutOffServers(after, listServers(after)).includes(outcome.node ?? 0);
