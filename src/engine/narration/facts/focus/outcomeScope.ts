import { getSlotFacts } from '#protocols/api/historyVariables';
import { isSameBallot } from '#protocols/shared/ballot';
import type { Address } from '#simulator/address';
import type { Action } from '../../../history/externalEvents.ts';
import type { DecisionEvent, SlotEvent, StatusEvent } from '../../../history/slotTrace.ts';
import { listBetween, listRecentSlotEvents } from '../../../history/traceQueries.ts';
import type { Run } from '../../../scenario/run.ts';
import { getLeaders } from '../../../snapshot/requestOutlook.ts';
import { listDecisions } from '../ballots/contest.ts';
import { findLastAction } from '../busyRunQueries.ts';
import type { RequestRoute } from '../explainRequest.ts';
import { type ExplainedRun, isHit } from '../explainRun.ts';
import { getRecentEvents } from '../recentEvents.ts';
import { type CatchUp, listCatchUps } from '../slots/catchUps.ts';
import { type Adoption, findAdoptions } from '../valueRoute.ts';
import { findConcurrency } from './concurrency.ts';

/**
 * The part of a run that its closing caption summarizes. This is the latest requests or, if the
 * user has caused a fault or repair since they ended, the consequences of that action.
 */
export interface OutcomeScope extends ExplainedRun {
  readonly run: Run;
  /** The first event that the run's closing caption is about. */
  readonly since: number;
  readonly events: readonly SlotEvent[];
  /** The first decision of each slot since the event `since`. */
  readonly decisions: readonly DecisionEvent[];
  /** The cases since the event `since` in which a lagging server finished catching up. */
  readonly catchUps: readonly CatchUp[];
  readonly takeover: Takeover | null;
  /**
   * Whether a bug is enabled. If so, the caption must not assume that servers follow the protocol's
   * rules.
   */
  readonly hasBug: boolean;
}

export interface Takeover {
  readonly leader: Address;
  readonly eventIndex: number;
  readonly predecessor: Address | undefined;
}

export function getOutcomeScope(
  source: ExplainedRun,
  run: Run,
  since = findStart(source),
): OutcomeScope {
  const { trace, eventIndex, snapshot, request } = source;
  const recent = listRecentSlotEvents(trace, eventIndex);
  const events = recent.filter((event) => event.eventIndex >= since);
  const requests = source.requests.filter(({ endedAt }) => endedAt >= since);
  const narrowed = {
    ...source,
    requests,
    request: requests.find((one) => one === request) ?? requests[0],
  };
  const adoption = findAdoption(narrowed, since);
  return {
    ...narrowed,
    run,
    since,
    events,
    adoption,
    decisions: events.filter((event) => event.kind === 'decision').filter(({ isFirst }) => isFirst),
    catchUps: listCatchUps(source).filter(({ until }) => until !== null && until >= since),
    takeover: findTakeover({ ...narrowed, adoption }, recent, since),
    hasBug: (snapshot.world.broken ?? []).length > 0,
  };
}

function findStart(source: ExplainedRun): number {
  const { actions, requests, firstStep } = source;
  const [action] = actions;
  if (action && requests.every((one) => isOverBefore(one, action))) return action.eventIndex;
  // Proposals that overlap belong together, although the explanation follows only the latest.
  const isProposal = requests[0]?.attempts.length === 0;
  const { contestedSlot, since } = findConcurrency(source);
  const isRace = contestedSlot !== null && actions.length === 0;
  return isProposal || isRace ? Math.min(firstStep, since) : firstStep;
}

/**
 * Whether a request had ended before a fault or repair. It is false if the action drops one of the
 * request's last messages, which are still in flight when the request ends.
 */
export function isOverBefore(request: RequestRoute, action: Action): boolean {
  const losesItsMessage = action.event.type === 'drop' && isHit(request, action);
  return request.endedAt < action.eventIndex && !losesItsMessage;
}

/**
 * Returns the first case since the event `since` in which a proposer adopted an earlier vote's
 * value and got it chosen. An adoption in an already decided slot, which is routine for a new
 * leader, counts only if a request or the user's proposal was waiting for it.
 */
function findAdoption(source: ExplainedRun, since: number): Adoption | null {
  const { requests, snapshot } = source;
  function isNews(adoption: Adoption): boolean {
    const { slot, eventIndex } = adoption;
    const wasOpen = listDecisions({ ...source, eventIndex: eventIndex - 1 }, slot).length === 0;
    const wasAwaited = requests.some((one) => isAwaitedBy(one, adoption));
    return wasOpen || wasAwaited || answersProposal(source, adoption, since);
  }
  const hasSucceeded = ({ slot, accepts }: Adoption): boolean =>
    getSlotFacts(snapshot.facts, slot).chosen.some(({ ballot }) =>
      isSameBallot(ballot, accepts[0]?.view.ballot ?? null),
    );
  const adoptions = findAdoptions(getRecentEvents(source, null), since - 1);
  return adoptions.find((one) => hasSucceeded(one) && isNews(one)) ?? null;
}

function isAwaitedBy(request: RequestRoute, { slot, value, eventIndex }: Adoption): boolean {
  const isFromClient = request.attempts.length > 0;
  const isItsSubject = isFromClient ? request.value === value : request.slot === slot;
  return isItsSubject && eventIndex <= request.endedAt;
}

/**
 * Whether the user has asked the adopting proposer, since the event `since`, to propose in the slot
 * in which it adopts a value.
 */
function answersProposal(
  { trace, records }: ExplainedRun,
  adoption: Adoption,
  since: number,
): boolean {
  return listBetween(trace.requests, since, adoption.eventIndex).some(({ eventIndex }) => {
    const event = records.eventAt(eventIndex);
    if (event?.type !== 'call' || event.request.type !== 'start') return false;
    return event.node === adoption.proposer && event.request.seq === adoption.slot;
  });
}

/**
 * Returns the leader election that followed a fault, so that the run's closing caption can mention
 * it. Returns null if there is none, or if its winner had already served an earlier request.
 */
function findTakeover(
  source: ExplainedRun,
  recent: readonly SlotEvent[],
  since: number,
): Takeover | null {
  const { trace, snapshot, request, adoption, actions } = source;
  const lastServed = recent.findLast(
    (one) => one.eventIndex < since && one.kind === 'decision' && one.isFirst,
  );
  const start = request && actions.length === 0 ? (lastServed?.eventIndex ?? 0) : since;
  const elections = recent
    .filter((event): event is StatusEvent => event.kind === 'lead')
    .filter(
      ({ eventIndex }) =>
        eventIndex >= start && findLastAction({ trace, eventIndex }) >= Math.max(1, start),
    );
  // In PMMC, one election often follows another. The one that finished the request matters.
  const finisher = adoption?.proposer ?? request?.choice?.ballot.server;
  const finishedAt = adoption?.eventIndex ?? request?.choice?.eventIndex ?? 0;
  const election =
    elections.findLast(
      ({ server, eventIndex }) => server === finisher && eventIndex <= finishedAt,
    ) ?? elections.findLast(({ server }) => getLeaders(snapshot.world).includes(server));
  if (!election) return null;
  const { server: leader, eventIndex } = election;
  const predecessor = trace.notables.findLast(
    (one) => one.kind === 'lead' && one.eventIndex < eventIndex,
  )?.server;
  return { leader, eventIndex, predecessor };
}
