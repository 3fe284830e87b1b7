import { isClerk } from '#protocols/api/clerkCalls';
import {
  getMessageCategory,
  getMessageSlots,
  isMessageAboutSlot,
} from '#protocols/registry/messages';
import type { Action } from '../../history/externalEvents.ts';
import { findLatestLag } from '../../history/lagTrace.ts';
import type { NotableEvent, TracedMessage } from '../../history/runTrace.ts';
import type { Snapshot } from '../../scenario/run.ts';
import { explainRequest, findLatestRequests, type RequestRoute } from './explainRequest.ts';
import {
  getCause,
  getRecentEvents,
  isRepair,
  type RecentEvents,
  type RunSource,
} from './recentEvents.ts';
import {
  findHighest,
  getLatestBroadcast,
  groupRounds,
  type Messages,
  selectProgress,
  selectRounds,
} from './rounds.ts';
import { type Adoption, type Choice, findAdoptions } from './valueRoute.ts';

/**
 * The requests, faults and messages that matter at a run's current event. The caption and all
 * diagrams of the sandbox and the home page use this to decide what to show.
 */
export interface RunExplanation {
  readonly slot: number | null;
  /** The first event of the part of the run that is being explained. */
  readonly firstStep: number;
  /** The faults and repairs that are relevant to the part of the run that is being explained. */
  readonly actions: readonly Action[];
  /**
   * The latest concurrent requests, starting with the one that ends last. It is empty once the run
   * has moved on to something else, such as a repair or an election.
   */
  readonly requests: readonly RequestRoute[];
  /**
   * The main request to explain: the one that the first fault affected, or else the one that ends
   * last.
   */
  readonly request: RequestRoute | undefined;
  /**
   * The slot, ballot and event in which each request's value was first chosen, and likewise for any
   * value that filled a hole for which a request had to wait.
   */
  readonly choices: readonly Choice[];
  readonly adoption: Adoption | null;
  /**
   * The events since `firstStep` at which a server learned a decision, became leader or stepped
   * down.
   */
  readonly notables: readonly NotableEvent[];
  /** The ids of the messages that affected the outcome. */
  readonly messages: ReadonlySet<number>;
  /**
   * The ids of the essential messages, such as one that the user dropped or a promise that reported
   * an adopted vote.
   */
  readonly evidence: ReadonlySet<number>;
}

/** A run together with the requests, faults and messages that matter at its current event. */
export type ExplainedRun = RunSource & RunExplanation;

/**
 * The maximum number of messages shown for a server that is catching up. If there are more, only
 * the last ones are shown.
 */
const MAX_CATCH_UP_MESSAGES = 4;

/**
 * Caches the result of `explainRun` for each snapshot. This is safe because the result depends only
 * on that snapshot's past.
 */
const EXPLANATIONS = new WeakMap<Snapshot, RunExplanation>();

/**
 * Works out what a run is currently about, which is normally the latest request or proposal and the
 * faults that affected it. Once that request has ended, a new fault or repair and the election or
 * catch-up that follows become the subject.
 * @param slot if given, only this slot's rounds are considered
 */
export function explainRun(source: RunSource, slot: number | null = null): RunExplanation {
  if (slot !== null) return explain(getRecentEvents(source, slot), false);
  const known = EXPLANATIONS.get(source.snapshot) ?? explain(getRecentEvents(source, null), true);
  EXPLANATIONS.set(source.snapshot, known);
  return known;
}

/** The requests, faults and election that the caption and the diagrams currently focus on. */
interface Subject extends Pick<RunExplanation, 'actions' | 'requests' | 'firstStep'> {
  /** The phase 1 messages of an election that came after the requests. */
  readonly election: Messages;
  /**
   * What is being explained: the latest `requests`, or their `aftermath`, which is a repair or an
   * election that followed them.
   */
  readonly kind: 'requests' | 'aftermath';
}

function findSubject(
  recent: RecentEvents,
  routes: readonly RequestRoute[],
  showsElections: boolean,
): Subject {
  const start = Math.min(...routes.map(({ first }) => first.sentEventIndex));
  const end = routes[0]?.endedAt ?? -1;
  // A long request may have begun before the recent messages, and so may the faults that it met.
  const calls = routes.map(({ value, first }) =>
    recent.trace.requests.findLast(
      (one) => one.value === value && one.eventIndex <= first.sentEventIndex,
    ),
  );
  const calledAt = Math.min(start, ...calls.map((call) => call?.eventIndex ?? start));
  const actions = selectActions(recent.actions, calledAt, end);
  const firstAction = actions[0]?.eventIndex ?? Infinity;
  const findElection = (after: number): Messages =>
    showsElections ? selectElection(recent.messages, after) : [];
  const aboutRequests = {
    kind: 'requests',
    actions,
    requests: routes,
    firstStep: Math.min(start, firstAction),
  } as const;

  // The user acted during the requests.
  if (firstAction <= end)
    return { ...aboutRequests, election: findElection(routes[0]?.answer?.sentEventIndex ?? end) };
  // The user has not acted. A campaign after an answer is no reason to leave it.
  if (actions.length === 0) {
    const election = routes.length > 0 ? [] : findElection(end);
    return election.length > 0
      ? { kind: 'aftermath', actions, requests: [], firstStep: end + 1, election }
      : { ...aboutRequests, election };
  }
  // The user acted afterwards. A fault that nothing has come of yet leaves the requests in view.
  const election = findElection(firstAction);
  return election.length > 0 || actions.some(isRepair)
    ? { kind: 'aftermath', actions, requests: [], firstStep: firstAction, election }
    : { ...aboutRequests, election };
}

function explain(recent: RecentEvents, showsElections: boolean): RunExplanation {
  const routes = findLatestRequests(recent)
    .map((request) => explainRequest(recent, request))
    .reverse()
    .sort((a, b) => (a.endedAt === b.endedAt ? 0 : b.endedAt - a.endedAt));
  const { kind, actions, requests, election, firstStep } = findSubject(
    recent,
    routes,
    showsElections,
  );
  const request = requests.find((one) => isHit(one, actions[0])) ?? requests[0];
  const catchUp = findCatchUp(recent, actions);
  const choices = requests.flatMap(({ choice, filling }) => [choice ?? [], filling ?? []].flat());
  const adoptions = findAdoptions(recent, firstStep);
  const adoption =
    adoptions.findLast(({ value }) => value === request?.value) ?? adoptions.at(-1) ?? null;
  const evidence = [
    ...actions.flatMap(({ message }) => message ?? []),
    ...(adoption?.promise ? [adoption.promise] : []),
    ...(adoption?.accepts.filter(({ hadEffect }) => hadEffect).slice(0, 1) ?? []),
    // After a loss, it must be plain which accept got through.
    ...(choices[0]?.accepts.filter(({ view }) => view.routine === 'retry').slice(-1) ?? []),
  ];
  const selected = [
    ...requests.flatMap((one) => (requests.length > 1 ? abridge(one) : one.messages)),
    ...election,
    ...selectCatchUp(recent, catchUp, actions),
    ...(adoption ? selectAdoptionRound(recent, adoption, requests) : []),
    ...evidence,
  ];
  const messages =
    selected.length === 0 && kind === 'requests' ? selectLatestRound(recent.messages) : selected;
  const lastSlot = messages
    .map(({ message }) => getMessageSlots(message)?.[1])
    .findLast(Number.isInteger);
  const first = Math.min(
    recent.eventIndex,
    firstStep,
    ...messages.map((one) => one.sentEventIndex),
  );
  return {
    slot:
      request?.slot ?? catchUp.at(-1)?.seq ?? adoption?.slot ?? lastSlot ?? routes[0]?.slot ?? null,
    firstStep: first,
    actions,
    requests,
    request,
    choices,
    adoption,
    notables: recent.notables.filter(({ eventIndex }) => eventIndex >= first),
    messages: new Set(messages.map(({ id }) => id)),
    evidence: new Set(evidence.map(({ id }) => id)),
  };
}

/**
 * Whether a fault or repair affected the request. It did if it targeted a message of the request's
 * slot or client, or the one server that the request was first sent to.
 */
export function isHit(
  { first, slot, choice, attempts }: RequestRoute,
  action: Action | undefined,
): boolean {
  if (!action?.message) {
    const isOnlyServer = attempts.every(
      ({ sentAt, to }) => sentAt > first.sentAt || to === first.to,
    );
    return (
      action !== undefined &&
      'node' in action.event &&
      action.event.node === first.to &&
      isOnlyServer
    );
  }
  const { from, to, message } = action.message;
  if (isClerk(from) || isClerk(to)) return [from, to].includes(first.from);
  return [slot, choice?.slot].some(
    (one) => typeof one === 'number' && isMessageAboutSlot(message, one),
  );
}

/**
 * Returns a shorter list of a request's messages, for when it shares the diagram with another
 * request. Once its value is chosen, only the accepts that chose a value, the requests, the replies
 * and the rejections are kept. Showing everything would clutter the diagram.
 */
function abridge({ messages, choice, filling }: RequestRoute): readonly TracedMessage[] {
  if (!choice) return messages;
  const votes = [...choice.accepts, ...(filling?.accepts ?? [])];
  return messages.filter(
    ({ id, message }) =>
      votes.some((one) => one.id === id) ||
      ['request', 'reply', 'reject'].includes(getMessageCategory(message)),
  );
}

/**
 * Returns the faults and repairs to explain for a request that began at the event `start` and ended
 * at `end`. Normally these are all those since `start`. If the user has broken or repaired a server
 * or the network after `end`, they are only the latest run of consecutive faults, or of consecutive
 * repairs.
 */
function selectActions(all: readonly Action[], start: number, end: number): readonly Action[] {
  const later = all.filter(({ eventIndex }) => eventIndex > end);
  const last = later.findLast(({ message }) => !message);
  if (!last) return all.filter(({ eventIndex }) => eventIndex > Math.min(start, end));
  // The faults before a repair have had their own explanation.
  const previous = later.findLast((one) => !one.message && isRepair(one) !== isRepair(last));
  return later.filter(({ eventIndex }) => eventIndex > (previous?.eventIndex ?? end));
}

/**
 * Returns the phase 1 messages of the highest ballot with which a server has tried to become leader
 * since the event `after`.
 */
function selectElection(recent: Messages, after: number): Messages {
  const winner = findHighest(groupRounds(recent.filter(({ view }) => view.coversAllSlots)));
  const [first] = winner?.messages ?? [];
  // A leader repeats its prepare for a server that missed the election.
  const isNew = first && first.sentEventIndex >= after && (after < 0 || !first.view.routine);
  return winner && isNew ? selectProgress(winner) : [];
}

function findCatchUp(
  { notables, trace }: RecentEvents,
  actions: readonly Action[],
): readonly NotableEvent[] {
  const actedAt = actions[0]?.eventIndex ?? Infinity;
  const makesUpForLag = ({ server, eventIndex }: NotableEvent): boolean =>
    findLatestLag(trace, server, eventIndex)?.learned.at(-1)?.eventIndex === eventIndex;
  return notables.filter(
    (one) => one.kind === 'decide' && one.eventIndex >= actedAt && makesUpForLag(one),
  );
}

/**
 * Returns the messages from which servers learned the decisions that they had missed, or learned
 * that they are no longer leader.
 */
function selectCatchUp(
  recent: RecentEvents,
  catchUp: readonly NotableEvent[],
  actions: readonly Action[],
): readonly TracedMessage[] {
  const repairedAt = actions.find(isRepair)?.eventIndex ?? Infinity;
  const deposed = recent.notables.filter(
    ({ kind, eventIndex }) => kind === 'stepDown' && eventIndex > repairedAt,
  );
  const causes = [...deposed.slice(-1), ...catchUp.slice(-MAX_CATCH_UP_MESSAGES)].flatMap(
    ({ eventIndex }) => getCause(recent, eventIndex) ?? [],
  );
  // A server can also find out by a round of its own.
  const own = causes.findLast(({ message }) => getMessageCategory(message) === 'accepted');
  return [
    ...(own ? selectLatestRound(recent.messages.filter(({ id }) => id <= own.id)) : []),
    ...causes,
  ];
}

/**
 * Returns the messages of a round that adopted a value: the prepare that found the earlier vote,
 * and the accepts. Returns none if a request's messages already include those accepts.
 */
function selectAdoptionRound(
  recent: RecentEvents,
  { promise, accepts }: Adoption,
  requests: readonly RequestRoute[],
): readonly TracedMessage[] {
  if (
    requests.some(({ messages }) => messages.some((one) => accepts.some(({ id }) => id === one.id)))
  )
    return [];
  const prepare = promise && getCause(recent, promise.sentEventIndex);
  return [...(prepare ? [prepare] : []), ...accepts.filter(({ fate }) => fate !== 'crashed')];
}

/**
 * Returns the messages of the latest round. This is the fallback for when the round's request is no
 * longer among the recent events, as in a duel of proposers.
 */
function selectLatestRound(recent: Messages): Messages {
  const slot = recent.findLast(({ view }) => view.slots)?.view.slots?.[0] ?? -1;
  const about = recent.filter(({ message }) => isMessageAboutSlot(message, slot));
  const { progress, failure } = selectRounds(groupRounds(about));
  return progress.length > 0 ? [...progress, ...failure] : getLatestBroadcast(recent);
}
