import { max } from 'd3-array';
import { getAcceptorsAt } from '../../cluster/members';
import { getMessageBallot, getMessageCategory } from '../../cluster/messages';
import { isProposing } from '../../cluster/serverQueries';
import type { Ballot } from '../../paxos/ballot';
import { compareBallots, isSameBallot } from '../../paxos/ballot';
import type { PhraseOrString } from '../../paxos/phrase';
import { phrase, toPhrase } from '../../paxos/phrase';
import { formatServers, formatValue } from '../../paxos/ruleText';
import { NO_OP } from '../../paxos/value';
import { getSlotFacts } from '../../protocol-api/historyVariables';
import type { ClusterWorld } from '../../protocol-api/world';
import { getServerState } from '../../protocol-api/world';
import { getProtocolOf } from '../../protocols/registry';
import type { Snapshot } from '../../scenario/run';
import type { Address } from '../../sim/address';
import { formatAddress } from '../../sim/address';
import { isLinkCut } from '../../sim/links';
import type { RequestRoute } from '../facts/explainRequest';
import type { MinWait } from '../facts/facts';
import { findMinWait } from '../facts/minFacts';
import { hasBusyClient } from '../history/visibleChanges';
import { getHighestSlot } from '../snapshot/logCells';
import { getLogProgress } from '../snapshot/logMarkers';
import { findObstacleClause, getCutOffServers, isOrAre, isUp } from '../snapshot/obstacles';
import { getLeaders, lookAhead } from '../snapshot/requestOutlook';
import type { Consequence, OutcomeSource } from './consequences';
import { describeAnswer, findCall } from './describeAnswers';
import { describeLostSlot } from './describeLostSlot';
import { describeFact } from './factWords';

const MAX_RECENT_MESSAGES = 100;

export function isBehind({ snapshot }: OutcomeSource, server: Address): boolean {
  const getApplied = (one: Address): number => getLogProgress(snapshot, one).applied ?? -1;
  const { learned } = getSlotFacts(snapshot.facts, getHighestSlot(snapshot));
  return (
    (learned.length > 0 && !learned.some((one) => one.server === server)) ||
    getApplied(server) < (max(snapshot.world.nodes, ({ address }) => getApplied(address)) ?? -1)
  );
}

/** Where things stand if nothing else came of the actions, or if a request is still open. */
export function describeState(
  source: OutcomeSource,
  request: RequestRoute | undefined,
): Consequence {
  return {
    at: Number.POSITIVE_INFINITY,
    isFinal: true,
    call: request && findCall(source.snapshot, request),
    text: request ? describeRequest(source.snapshot, request) : describeReadiness(source),
  };
}

function describeRequest(snapshot: Snapshot, request: RequestRoute): PhraseOrString {
  if (request.attempts.length > 0) return describeAnswer(snapshot, request);
  const value = formatValue(request.value);
  if (request.choice) return phrase`${value} is chosen`;
  const [winner] = getSlotFacts(snapshot.facts, request.slot ?? -1).chosen;
  if (winner?.value === request.value) return phrase`${value} is chosen`;
  if (!winner) return phrase`${value} is not chosen`;
  // A no-op that gives way to a vote is never sent, so it is not drawn.
  const instead = request.value === NO_OP ? '' : ` instead of ${value}`;
  return phrase`${formatValue(winner.value)} is chosen${instead}`;
}

function describeReadiness(source: OutcomeSource): PhraseOrString {
  const { snapshot, actions } = source;
  const { world } = snapshot;
  const obstacle = findObstacleClause(snapshot);
  if (obstacle) return toPhrase(obstacle.clause ?? obstacle.text);
  const stall = describeStall(source);
  if (stall) return stall;
  const event = actions.at(-1)?.event;
  if (event?.type === 'restart')
    return (
      describeLostSlot(snapshot, event.node) ??
      `${formatAddress(event.node)} ${isBehind(source, event.node) ? 'is still behind the others' : 'has no decision to catch up on'}`
    );
  const up = getAcceptorsAt(world, getHighestSlot(snapshot) + 1).filter((one) => isUp(world, one));
  const cutOff = getCutOffServers(snapshot, up);
  const connected = up.filter((one) => !cutOff.includes(one));
  if (connected.length === world.nodes.length) return phrase`every server can reach a majority`;
  const promise = listIdleClients(world).length > 0 ? ', which is enough to go on' : '';
  return `${formatServers(connected)} can still reach a majority${promise}`;
}

const listIdleClients = ({ clerks, delivery }: ClusterWorld): readonly Address[] =>
  delivery === 'auto'
    ? clerks.filter(({ state }) => state && !state.context.operation).map(({ address }) => address)
    : [];

/** Tries a request at each idle client, without recording it. Null if one would be answered, or if none is idle. */
function describeStall({ run, snapshot }: OutcomeSource): PhraseOrString | null {
  const { world } = snapshot;
  const servers = world.nodes.map(({ address }) => address);
  function wouldBeAnswered(node: Address): boolean {
    const call = { op: 'get', key: 'a', value: '', servers } as const;
    const event = { type: 'call', node, request: { type: 'call', call }, at: world.now } as const;
    const asked = run.step(snapshot, event, []).state;
    const id = asked.facts.calls.at(-1)?.id ?? 0;
    return lookAhead(run, asked, { client: node, id }).finishesAt !== null;
  }
  const clients = listIdleClients(world);
  if (clients.length === 0 || clients.some(wouldBeAnswered)) return null;
  const disruptor = getCutOffServers(
    snapshot,
    servers.filter((one) => isTrying(world, one)),
  ).find((from) =>
    servers.some((to) => to !== from && isUp(world, to) && !isLinkCut(world.cuts, from, to)),
  );
  const cause = disruptor
    ? `: ${formatAddress(disruptor)} can send its prepares, but cannot hear a majority`
    : '';
  return phrase`no request would be answered${cause}`;
}

/** What the user's faults do to Min, and who has not given up. */
export function findRemarks(source: OutcomeSource): readonly Consequence[] {
  const at = Number.POSITIVE_INFINITY;
  const min = findMinWait(source);
  const trying = describeStillTrying(source);
  const { snapshot } = source;
  // A server that is cut off goes on for ever, and a rival only until an election is settled.
  const isRequired = snapshot.world.nodes.some(
    ({ address }) =>
      isTrying(snapshot.world, address) && getCutOffServers(snapshot, [address]).length > 0,
  );
  return [
    ...(min ? [describeMinWait(min, source)] : []),
    ...(trying ? [{ at, text: trying, isRequired, isContrast: true }] : []),
  ];
}

function describeMinWait(
  wait: MinWait,
  { snapshot: { protocol }, request }: OutcomeSource,
): Consequence {
  const text = describeFact(wait, protocol);
  if (wait.kind === 'minReleased') return { at: Infinity, text };
  const brief = describeFact({ kind: 'collectionHeld', holders: wait.holders }, protocol);
  // A proposal made by hand is about its own slot, so the remark is not squeezed in.
  return { at: Infinity, text, brief: request?.answer ? brief : undefined, isContrast: true };
}

/** The servers that have not given up, although every client has its answer: they are cut off, or rival a leader. */
function describeStillTrying({ trace, snapshot, requests: [last] }: OutcomeSource): string | null {
  const { world } = snapshot;
  if (!last?.answer || hasBusyClient(world)) return null;
  const getBallot = (server: Address): Ballot | null => {
    const state = getServerState(world, server);
    return (state && getProtocolOf(state).getCampaign(state)?.ballot) ?? null;
  };
  const leaders = getLeaders(world);
  const recent = trace.messages.slice(Math.max(0, world.sent - MAX_RECENT_MESSAGES), world.sent);
  const prepares = recent.filter(({ message }) => getMessageCategory(message) === 'prepare');
  // A PMMC leader that lost an earlier election holds a higher ballot without using it.
  const isRival = (server: Address): boolean =>
    leaders.length > 0 &&
    leaders.every((one) => compareBallots(getBallot(server), getBallot(one)) > 0) &&
    prepares.some(
      ({ from, message, sentEventIndex }) =>
        from === server &&
        sentEventIndex > last.first.sentEventIndex &&
        isSameBallot(getMessageBallot(message), getBallot(server)),
    );
  const isCutOff = (server: Address): boolean =>
    getCutOffServers(snapshot, [server]).length > 0 && prepares.some(({ from }) => from === server);
  const trying = world.nodes
    .map(({ address }) => address)
    .filter((one) => isTrying(world, one) && (isRival(one) || isCutOff(one)));
  return trying.length > 0
    ? `${formatServers(trying)} ${isOrAre(trying.length)} still trying`
    : null;
}

/** Whether the server is a candidate for leader or, without leaders, has a proposal open. */
function isTrying(world: ClusterWorld, server: Address): boolean {
  const state = isUp(world, server) ? getServerState(world, server) : null;
  const campaign = state && getProtocolOf(state).getCampaign(state);
  return state !== null && (campaign ? !campaign.leads : isProposing(state));
}
