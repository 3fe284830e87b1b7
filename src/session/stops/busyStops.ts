/*
 * The stops that Keep sending plays are a selection of the ordinary ones. A routine request has one.
 * A fault or repair begins a recovery, which has a stop for each piece of news and ends with its outcome.
 */

import { isClerk } from '../../protocol-api/clerkCalls';
import { awaitsLongCatchUp, listCatchUps } from '../facts/catchUps';
import type { Branch, BranchStep } from '../history/branch';
import { cursorAt } from '../history/visibleChanges';
import { findLateNews, findNews, type News } from './busyNews';
import type { MilestonePart } from './milestoneParts';
import { hasPart, type Milestone } from './milestones';
import { findCandidates, getStops, isCollectionStop, type Stop } from './stops';

export type BusyStop = { readonly eventIndex: number } & (
  | { readonly kind: 'routine' | 'rest' }
  | { readonly kind: 'fault'; readonly milestone: Milestone }
  | { readonly kind: 'news'; readonly milestone: Milestone; readonly news: readonly News[] }
);

/** What has been played since the latest fault or repair. */
export interface BusyProgress {
  /** Its outcome is still to come. */
  readonly isRecovering: boolean;
  readonly told: readonly News[];
}

/** The next stop after the cursor. If the run rests already, that is at the cursor. */
export function findBusyStop(branch: Branch, progress: BusyProgress): BusyStop {
  // The retries and elections that lead to a long catch-up would delay it, so they are left to the outcome.
  const seeksCatchUp = progress.isRecovering && awaitsLongCatchUp(branch);
  let first: BusyStop | undefined;
  for (const stop of listBusyStops(branch, progress)) {
    first ??= stop;
    if (!seeksCatchUp || stop.kind !== 'news') break;
    if (hasPart(stop.milestone, 'catchUp')) return stop;
  }
  return first as BusyStop;
}

function* listBusyStops(branch: Branch, { isRecovering, told }: BusyProgress): Generator<BusyStop> {
  const cursor = cursorAt(branch, branch.eventIndex);
  const catchUps = listCatchUps(branch);
  let restsAt = cursor.eventIndex;

  function findUntold(part: MilestonePart): News | null {
    const news = (isRecovering ? findNews : findLateNews)(part, catchUps);
    return news !== null && !told.includes(news) ? news : null;
  }

  const awaitsRequest = ({ step, milestone }: Stop): boolean =>
    hasPart(milestone, 'answered') && cursor.eventAt(step.eventIndex + 1)?.type !== 'call';

  for (const stop of isRecovering ? getStops(cursor) : findCandidates(cursor)) {
    const { step, milestone } = stop;
    const { eventIndex } = step;
    if (eventIndex <= cursor.eventIndex) continue;
    const news = toNewsStop(stop, findUntold);
    // A routine collection is no reason to play on (`rest.ts`).
    if (!news && isCollectionStop(stop)) continue;
    const action = milestone && toActionStop(milestone);
    // In a recorded run, the outcome was read just before the next request.
    if (action?.kind === 'routine' && isRecovering)
      yield { kind: 'rest', eventIndex: eventIndex - 1 };
    else if (action) yield action;
    else if (news) yield news;
    else if (!isRecovering && awaitsRequest(stop)) yield { kind: 'routine', eventIndex };
    restsAt = eventIndex;
    // A script may wait for ever.
    if (!milestone && !cursor.isScriptOver(eventIndex, step.after)) break;
  }
  yield { kind: 'rest', eventIndex: restsAt };
}

/** The stop without its routine parts; null if it has no others. */
function toNewsStop(
  { step, milestone }: Stop,
  findUntold: (part: MilestonePart) => News | null,
): BusyStop | null {
  const all = milestone?.parts ?? [];
  const untold = all.filter((part) => findUntold(part) !== null);
  // Min may move twice at one instant, and the caption must name where it ends.
  const movesMin = untold.some(({ kind }) => kind === 'min');
  const parts = all.filter((part) => untold.includes(part) || (movesMin && part.kind === 'min'));
  if (!parts[0]) return null;
  return {
    kind: 'news',
    eventIndex: step.eventIndex,
    news: parts.flatMap((part) => findUntold(part) ?? []),
    milestone: { eventIndex: parts[0].step.eventIndex, parts },
  };
}

/** Null unless the milestone is somebody's action, or a violation. */
export function toActionStop(milestone: Milestone): BusyStop | null {
  const {
    eventIndex,
    parts: [main],
  } = milestone;
  if (main?.kind !== 'action' && main?.kind !== 'violation') return null;
  if (isClientCall(main.step)) return { kind: 'routine', eventIndex };
  // A setting has no outcome to wait for.
  const isSetting = ['weather', 'rules'].includes(main.step.event.type);
  return isSetting
    ? { kind: 'news', eventIndex, milestone, news: [] }
    : { kind: 'fault', eventIndex, milestone };
}

const isClientCall = ({ event }: BranchStep): boolean =>
  event.type === 'call' && isClerk(event.node);
