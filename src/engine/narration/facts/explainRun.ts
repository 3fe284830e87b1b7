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
 * diagrams of the sandbox and the home page use it to decide what to show.
 */
export interface RunExplanation {
  readonly slot: number | null;
  /** The first event of what is explained. */
  readonly firstStep: number;
  /** The faults and repairs that bear on what is explained. */
  readonly actions: readonly Action[];
  /** The requests that ran at the same time, with the last to end first. Empty once the run has moved on. */
  readonly requests: readonly RequestRoute[];
  /** The request that the first fault hit, or else the last to end. */
  readonly request: RequestRoute | undefined;
  /** Where the requests' values were first chosen, and what filled the holes before them. */
  readonly choices: readonly Choice[];
  readonly adoption: Adoption | null;
  /** Where a server decided, became leader or stepped down since `firstStep`. */
  readonly notables: readonly NotableEvent[];
  /** The ids of the messages that mattered. */
  readonly messages: ReadonlySet<number>;
  /** The ids of the messages that the explanation cannot do without. */
  readonly evidence: ReadonlySet<number>;
}

/** A run together with its explanation. */
export type ExplainedRun = RunSource & RunExplanation;

/** The most messages that are shown of a catch-up. A longer one is shown by its end. */
const MAX_CATCH_UP_MESSAGES = 4;

/** The explanation of each snapshot, cached because it depends only on that snapshot's past. */
const EXPLANATIONS = new WeakMap<Snapshot, RunExplanation>();

/**
 * Works out what a run is currently about: the latest request or proposal, with the faults that it
 * met. Once that request has ended, the subject is a new fault or repair and the election or
 * catch-up that follows. With a `slot`, only that slot's rounds are considered.
 */
export function explainRun(source: RunSource, slot: number | null = null): RunExplanation {
  if (slot !== null) return explain(getRecentEvents(source, slot), false);
  const known = EXPLANATIONS.get(source.snapshot) ?? explain(getRecentEvents(source, null), true);
  EXPLANATIONS.set(source.snapshot, known);
  return known;
}

/** The requests, faults and election that a run's explanation is about. */
interface Subject extends Pick<RunExplanation, 'actions' | 'requests' | 'firstStep'> {
  /** Phase 1 of an election that came after the requests. */
  readonly election: Messages;
  /** What is explained: the latest requests, or the `aftermath`, a repair or an election after them. */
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

/** Whether the action was on a message of the request's slot or client, or on the server that it went to first. */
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
 * A request's messages without its finished phases, apart from the accepts that chose its value.
 * Beside another request, all of them would make a tangle.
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
 * The faults and repairs since a request began at the event `start`. If the user has crashed or
 * repaired a server or the network after its `end`, only the latest series of faults, or of
 * repairs, is returned.
 */
function selectActions(all: readonly Action[], start: number, end: number): readonly Action[] {
  const later = all.filter(({ eventIndex }) => eventIndex > end);
  const last = later.findLast(({ message }) => !message);
  if (!last) return all.filter(({ eventIndex }) => eventIndex > Math.min(start, end));
  // The faults before a repair have had their own explanation.
  const previous = later.findLast((one) => !one.message && isRepair(one) !== isRepair(last));
  return later.filter(({ eventIndex }) => eventIndex > (previous?.eventIndex ?? end));
}

/** Phase 1 of the highest ballot with which a server has campaigned since the event `after`. */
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

/** The messages from which servers learned what they had missed, or that they no longer lead. */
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
 * The messages of a round that adopted a value: the prepare that found the vote, and the accepts.
 * Empty if a request's messages already include them.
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

/** The messages of the latest round, for when its request is no longer recent, as in a duel of proposers. */
function selectLatestRound(recent: Messages): Messages {
  const slot = recent.findLast(({ view }) => view.slots)?.view.slots?.[0] ?? -1;
  const about = recent.filter(({ message }) => isMessageAboutSlot(message, slot));
  const { progress, failure } = selectRounds(groupRounds(about));
  return progress.length > 0 ? [...progress, ...failure] : getLatestBroadcast(recent);
}
