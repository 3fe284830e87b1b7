import { greatest } from 'd3-array';
import { getQuorumSizeAt } from '../../cluster/members';
import {
  getMessageBallot,
  getMessageCategory,
  getMessageSlots,
  isMessageAboutSlot,
} from '../../cluster/messages';
import { compareBallots, formatBallot } from '../../paxos/ballot';
import { type PhraseOrString, phrase } from '../../paxos/phrase';
import { formatServers, formatValue } from '../../paxos/ruleText';
import type { ClerkCall } from '../../protocol-api/clerkCalls';
import { getProtocol } from '../../protocols/registry';
import type { Run } from '../../scenario/run';
import { type Address, formatAddress } from '../../sim/address';
import { isLinkCut } from '../../sim/links';
import { findPastAdoption } from '../facts/adoptionFacts';
import { getStanding } from '../facts/busyRunQueries';
import { listCatchUps } from '../facts/catchUps';
import type { RequestRoute } from '../facts/explainRequest';
import type { RunExplanation } from '../facts/explainRun';
import { getCause, isRepair, type RunSource } from '../facts/recentEvents';
import { type Phase, prefer } from '../facts/rounds';
import type { BranchRecords } from '../history/branchRecords';
import type { Action } from '../history/externalEvents';
import { canCall, getCutOffServers, isUp } from '../snapshot/obstacles';
import { getProtocolLabels } from '../snapshot/protocolLabels';
import { getLeaders, lookAhead } from '../snapshot/requestOutlook';
import { describeLateMessages, describeRelease } from './describeIgnored';
import { describeLostSlot } from './describeLostSlot';
import { describeState, isBehind } from './describeState';
import { describeFact } from './factWords';
import type { Clause } from './joinClauses';

export interface OutcomeSource extends RunSource, RunExplanation {
  readonly records: BranchRecords;
  readonly run: Run;
}

/** One clause on what came of the user's actions. */
export interface Consequence extends Clause {
  /** The event that it is about. */
  readonly at: number;
  /** A shorter text, which leaves room for other clauses. */
  readonly brief?: PhraseOrString | undefined;
  /** The client's call whose result it gives. */
  readonly call?: ClerkCall | undefined;
  /** It says how the request ended. */
  readonly isFinal?: boolean;
  /** It is told however long the caption gets. */
  readonly isRequired?: boolean;
}

/** The most important first. */
export function findConsequences(source: OutcomeSource): readonly Consequence[] {
  const { request, requests, actions } = source;
  const end = request?.endedAt ?? -1;
  const met = request && (actions[0]?.eventIndex ?? 0) <= end ? request : undefined;
  const adoption = describeAdoption(source);
  const takeover = describeTakeover(source);
  const catchUp = describeCatchUp(source);
  const others = [
    met && describeRetry(source, met),
    met && describeRepeat(met),
    describeStepDown(source),
  ];
  // A server's catch-up is what the user has brought it back for.
  const ranked = hasCaughtUpAfterLastAction(source)
    ? [catchUp, takeover, adoption, ...others]
    : [adoption, takeover, ...others, catchUp];
  const changes = ranked.filter((one) => one !== undefined);
  const sentAt = met?.answer?.sentEventIndex ?? end;
  const isUndisturbed =
    met?.choice &&
    Number.isFinite(end) &&
    !changes.some(({ at, isAside }) => at <= sentAt && !isAside);
  const reason = met && isUndisturbed ? describeWhyUndisturbed(source, met) : undefined;
  const all = [...(reason ? [reason] : []), ...changes];
  const open = requests.find(({ endedAt }) => !Number.isFinite(endedAt));
  const isTold = !open && (met ? all.some(({ isFinal }) => isFinal) : all.length > 0);
  if (isTold) return all;
  // A release after the last answer asks about that message, and not about the state of the cluster.
  const isAfterAnswer = !open && (actions.at(-1)?.eventIndex ?? 0) > end;
  const release = isAfterAnswer ? describeRelease(source) : null;
  if (!release) return [...all, describeState(source, open ?? met)];
  const isToldAsLate = describeLateMessages(source).length > 0;
  return isToldAsLate ? all : [...all, { at: Infinity, text: release, isFinal: true }];
}

export const hasCaughtUpAfterLastAction = (source: OutcomeSource): boolean =>
  listCatchUps(source).some(
    ({ since, until }) => since === source.actions.at(-1)?.eventIndex && until !== null,
  );

/** How the cluster got over the user's latest action: by a new leader, or by a catch-up. */
export function findRecoveries(source: OutcomeSource): readonly Consequence[] {
  const action = source.actions.at(-1);
  if (!action) return [];
  const catchUp = isRepair(action) ? describeCatchUp(source) : undefined;
  const recovery = catchUp ?? describeTakeover(source);
  return recovery && recovery.at > action.eventIndex ? [recovery] : [];
}

/** `isAside` is true of what the answer did not wait for. */
type Change = (Consequence & { readonly isAside?: boolean }) | undefined;

function describeAdoption(source: OutcomeSource): Change {
  const fact = findPastAdoption(source);
  if (!fact || !source.adoption) return undefined;
  return { at: source.adoption.eventIndex, text: describeFact(fact, source.snapshot.protocol) };
}

function describeTakeover({
  notables,
  snapshot,
  records,
  actions,
  firstStep,
  request,
}: OutcomeSource): Change {
  const since = actions[0]?.eventIndex ?? firstStep;
  const leaders = getLeaders(snapshot.world);
  const leads = notables.filter(
    ({ kind, server, eventIndex }) =>
      kind === 'lead' && eventIndex >= since && leaders.includes(server),
  );
  // In PMMC several servers may lead at once. The one that got the request chosen is drawn.
  const lead = prefer(leads, ({ server }) => server === request?.choice?.ballot.server).at(-1);
  if (!lead) return undefined;
  const before = records.snapshotAt(Math.max(0, since - 1));
  const hasRestarted = actions.some(
    ({ event }) => event.type === 'restart' && event.node === lead.server,
  );
  const hadLed = before && getLeaders(before.world).includes(lead.server);
  const verb = hadLed || hasRestarted ? 'won a new election' : 'took over';
  return { at: lead.eventIndex, isCause: true, text: `${formatAddress(lead.server)} ${verb}` };
}

/** Why the first attempt got no answer, if the network is the reason. The first sentence names other faults. */
function describeRetryCause(
  { records }: OutcomeSource,
  { first, attempts }: RequestRoute,
): string | null {
  const [sent, failed] = [first, attempts.find(({ sentAt }) => sentAt > first.sentAt)].map(
    (one) => one && records.snapshotAt(one.sentEventIndex),
  );
  if (!sent || !failed) return null;
  const asked = attempts.flatMap(({ sentAt, to }) => (sentAt === first.sentAt ? to : []));
  const servers = getProtocol(sent.protocol).hasLeader
    ? getLeaders(sent.world).filter((one) => asked.includes(one))
    : asked;
  // A server that never got the request has not tried to reach a majority for it.
  const reached = servers.filter((one) => canCall(sent.world, first.from, one));
  const cutOff = getCutOffServers(failed, reached);
  if (cutOff.length > 0) return `${formatServers(cutOff)} could not reach a majority`;
  const unreached = servers.filter(
    (one) => isUp(failed.world, one) && !canCall(failed.world, first.from, one),
  );
  return unreached.length > 0 ? `${formatServers(unreached)} could not be reached` : null;
}

function describeRetry(source: OutcomeSource, request: RequestRoute): Change {
  const { records, snapshot } = source;
  const { retry, answer, value } = request;
  if (!retry || !answer) return undefined;
  const cause = describeRetryCause(source, request);
  const [client, server] = [retry.from, retry.to].map(formatAddress);
  const isCached = records
    .recordAt(answer.sentEventIndex)
    ?.explanations.some(({ rule }) => rule === 'replica.duplicate' || rule === 'service.duplicate');
  const served = isCached
    ? phrase`, and ${server ?? ''} answered without applying ${formatValue(value)} again`
    : ` and was served once, by ${server}`;
  // A bug can apply an operation twice.
  const hasBug = (snapshot.world.broken ?? []).length > 0;
  const brief = phrase`${client ?? ''} retried${hasBug ? '' : served}`;
  return {
    at: answer.sentEventIndex,
    isFinal: true,
    isCompound: !hasBug && (isCached === true || cause !== null),
    text: cause ? phrase`${cause}, so ${brief}` : brief,
    // The cause gives way to what the user has just done, but says more than an older fault.
    brief: source.actions.length > 0 ? brief : undefined,
  };
}

/** The requests of a phase that were answered in time to count. */
const getCounted = ({ requests, replies, completedAt }: Phase) =>
  requests.filter((request) =>
    replies.some(
      ({ fate, sentEventIndex, endEventIndex }) =>
        fate === 'received' &&
        endEventIndex <= completedAt &&
        sentEventIndex === request.endEventIndex,
    ),
  );

function describeRepeat({ round, messages }: RequestRoute): Change {
  if (!round || !Number.isFinite(round.phase2.completedAt)) return undefined;
  const { ballot, phase1, phase2 } = round;
  const proposer = formatAddress(ballot.server);
  const resent = getCounted(phase2).find(({ view }) => view.routine === 'retry');
  if (resent) return { at: resent.sentEventIndex, text: `${proposer} sent its accept again` };
  const [prepare] = phase1.requests;
  const hasFailed = messages.some(
    ({ from, to, message }) =>
      [from, to].includes(ballot.server) &&
      getMessageBallot(message)?.server === ballot.server &&
      compareBallots(getMessageBallot(message), ballot) < 0,
  );
  if (!prepare || prepare.view.coversAllSlots || !hasFailed) return undefined;
  return {
    at: prepare.sentEventIndex,
    text: `${proposer} tried again with ballot ${formatBallot(ballot)}`,
  };
}

function describeStepDown({ notables, actions, records, snapshot }: OutcomeSource): Change {
  const repair = actions.find(isRepair);
  const before = repair && records.snapshotAt(repair.eventIndex);
  const former = before ? getLeaders(before.world) : [];
  const notable = notables.findLast(
    ({ kind, server, eventIndex }) =>
      kind === 'stepDown' && former.includes(server) && eventIndex > (repair?.eventIndex ?? 0),
  );
  if (!notable || getLeaders(snapshot.world).includes(notable.server)) return undefined;
  return {
    at: notable.eventIndex,
    text: `${formatAddress(notable.server)} saw a higher ballot and stepped down`,
    isAside: true,
  };
}

function describeCatchUp(source: OutcomeSource): Change {
  const { actions, snapshot } = source;
  const isAction = (at: number): boolean => actions.some(({ eventIndex }) => eventIndex === at);
  // The explanation has only the recent decisions, which may all be those of the slower of two servers.
  const afterReturns = listCatchUps(source)
    .filter(({ since }) => isAction(since))
    .flatMap(({ decisions }) => decisions);
  // A value that was chosen, but that nobody had decided when the server came back, is news to all alike.
  const { returns } = getStanding(source, source.eventIndex);
  const hasMissedNothing = (server: Address): boolean =>
    returns.some((one) => one.server === server && isAction(one.since) && one.missed.length === 0);
  const others = source.catchUp.filter(({ server }) => !hasMissedNothing(server));
  const catchUp = [...others, ...afterReturns];
  const last = greatest(catchUp, ({ eventIndex }) => eventIndex);
  if (!last) return undefined;
  const about = { at: last.eventIndex, isAside: true };
  const servers = [...new Set(catchUp.map(({ server }) => server))].sort();
  const who = formatServers(servers);
  const cause = getCause(source, last.eventIndex);
  if (!actions.some(isRepair)) {
    const from = cause && servers.length === 1 ? `, from ${formatAddress(cause.from)}` : '';
    return { ...about, text: `${who} learned the decision later${from}` };
  }
  const [loss] = servers.flatMap((server) => describeLostSlot(snapshot, server) ?? []);
  if (loss) return { ...about, text: loss };
  const verb = servers.some((one) => isBehind(source, one)) ? 'began to catch up' : 'caught up';
  return { ...about, text: `${who} ${verb} on the missed decisions` };
}

const isInPhase1 = ({ message }: Action): boolean =>
  message !== undefined && ['prepare', 'promise'].includes(getMessageCategory(message.message));

/** Why a request went through as usual. Of several reasons, the majority is the one to name. */
function describeWhyUndisturbed(
  source: OutcomeSource,
  request: RequestRoute,
): Consequence | undefined {
  const faults = source.actions.filter(
    (one) => one.eventIndex <= request.endedAt && one.event.type !== 'duplicate',
  );
  // A repair threatens no request, and messages that came too late did disturb it.
  const hasMetNoFault = source.actions.length > 0 && faults.every(isRepair);
  if (hasMetNoFault || describeLateMessages(source).length > 0) return undefined;
  const [only, other] = faults;
  const phase = only && faults.every(isInPhase1) ? 'phase1' : 'phase2';
  const hitsBothPhases = faults.some(isInPhase1) && phase === 'phase2';
  const reason =
    (only && !other && describeHarmlessFault(only, request)) ||
    describeCrashedVoter(source, faults, request) ||
    describeSplitMajority(source, request) ||
    (hitsBothPhases && describeTwoMajorities(source, request)) ||
    describeMajority(source, request, phase);
  if (!reason) return undefined;
  const delay = isUndelayed(source, request) ? ', so the answer was not delayed' : '';
  return {
    at: only?.eventIndex ?? 0,
    text: phrase`${reason}${delay}`,
    brief: reason,
    isFinal: delay !== '',
    isContrast: !source.actions.some(isRepair),
  };
}

/** Null if the fault took one server out of a majority. */
function describeHarmlessFault(
  { event, message, eventIndex }: Action,
  { answer, choice, value }: RequestRoute,
): PhraseOrString | null {
  if (!choice) return null;
  const proposer = choice.ballot.server;
  if (event.type === 'crash') {
    if (event.node === answer?.from) return phrase`its reply was already on its way`;
    if (event.node === proposer) return phrase`its decision was already on its way`;
    return choice.acceptors.includes(event.node) ? phrase`its vote still counted` : null;
  }
  if (event.type !== 'drop' || !message) return null;
  const category = getMessageCategory(message.message);
  if (['prepare', 'promise', 'accept', 'accepted'].includes(category)) return null;
  if (category === 'request')
    return phrase`another copy of ${formatValue(value)} reached the leader ${formatAddress(proposer)}`;
  if (category === 'reply' && answer) return `${formatAddress(answer.from)} replied too`;
  return choice.eventIndex < eventIndex
    ? phrase`a majority had already accepted ${formatValue(value)}`
    : null;
}

/** Just after "S3 crashed", a majority that includes S3 would read as a mistake. */
function describeCrashedVoter(
  { snapshot }: OutcomeSource,
  faults: readonly Action[],
  { choice }: RequestRoute,
): PhraseOrString | null {
  const crashed = faults.flatMap(({ event }) => (event.type === 'crash' ? event.node : []));
  const voters = (choice?.acceptors ?? []).filter(
    (one) => crashed.includes(one) && !isUp(snapshot.world, one),
  );
  if (voters.length === 0) return null;
  const names = formatServers(voters.toSorted());
  return phrase`${voters.length === 1 ? `${names}’s vote` : phrase`the votes of ${names}`} still counted`;
}

/** Just after a partition, a majority with servers on both sides would read as a mistake. Their votes came before it. */
function describeSplitMajority(
  source: OutcomeSource,
  request: RequestRoute,
): PhraseOrString | null {
  const { cuts } = source.snapshot.world;
  const voters = findMajority(source, request, 'phase2') ?? [];
  const isSplit = voters.some((from) => voters.some((to) => isLinkCut(cuts, from, to)));
  const lastActionAt = source.actions.at(-1)?.eventIndex ?? 0;
  const wasChosen = request.choice && request.choice.eventIndex < lastActionAt;
  return isSplit && wasChosen
    ? phrase`a majority had already accepted ${formatValue(request.value)}`
    : null;
}

/** The servers whose replies completed the phase, or null if it is not complete. */
function findMajority(
  { snapshot }: OutcomeSource,
  { round, slot }: RequestRoute,
  phase: 'phase1' | 'phase2',
): readonly Address[] | null {
  if (!round || slot === null || !Number.isFinite(round[phase].completedAt)) return null;
  const others = new Set(getCounted(round[phase]).map(({ to }) => to));
  const size = getQuorumSizeAt(snapshot.world, slot);
  const members = others.size < size ? others.add(round.ballot.server) : others;
  return members.size < size ? null : [...members].sort();
}

/** Naming only one of them would suggest that both phases need the same majority. */
function describeTwoMajorities(
  source: OutcomeSource,
  request: RequestRoute,
): PhraseOrString | null {
  const promisers = findMajority(source, request, 'phase1');
  const voters = findMajority(source, request, 'phase2');
  if (!promisers || !voters || source.requests.length > 1) return null;
  if (promisers.every((server) => voters.includes(server))) return null;
  return phrase`one majority (${formatServers(promisers)}) promised and another (${formatServers(voters)}) accepted`;
}

function describeMajority(
  source: OutcomeSource,
  request: RequestRoute,
  phase: 'phase1' | 'phase2',
): string | null {
  const { snapshot, actions, requests } = source;
  const { slot } = request;
  const members = findMajority(source, request, phase);
  if (!members || slot === null) return null;
  const isOnlySlot =
    requests.length === 1 &&
    actions.every(
      ({ message }) =>
        !message || !getMessageSlots(message.message) || isMessageAboutSlot(message.message, slot),
    );
  const place = isOnlySlot ? '' : ` in ${getProtocolLabels(snapshot.protocol).position} ${slot}`;
  return `${formatServers(members)} were ${actions.some(isRepair) ? '' : 'still '}a majority${place}`;
}

/** Plays the run again without the actions. With uneven delays, the same time would be a coincidence. */
function isUndelayed(
  { run, records, snapshot, actions, requests }: OutcomeSource,
  { answer, endedAt }: RequestRoute,
): boolean {
  const since = actions[0]?.eventIndex;
  const before = since === undefined ? undefined : records.snapshotAt(since - 1);
  if (!before || answer?.message.kind !== 'reply' || requests.length > 1) return false;
  const { weather, delivery } = before.world;
  const isEven = weather.delay[0] === weather.delay[1] && weather.loss + weather.replyLoss === 0;
  const hasOtherInput =
    snapshot.facts.calls.length > before.facts.calls.length || snapshot.world.weather !== weather;
  if (!isEven || hasOtherInput || delivery !== 'auto') return false;
  const { finishesAt } = lookAhead(run, before, { client: answer.to, id: answer.message.id });
  return finishesAt === records.eventAt(endedAt)?.at;
}
