import type { Address } from '#simulator/address';
import { type Ballot, compareBallots, isSameBallot } from '../shared/ballot.ts';
import { type FactRecorder, withAcceptRequest, withProposedValue } from './factRecorder.ts';
import type { HistoryVariables } from './historyVariables.ts';
import type { Protocol } from './protocol.ts';
import { getServerState, type ObservedStep, type ServerState } from './world.ts';

/**
 * The recorder of history variables for protocols in which a leader's ballot covers the whole log.
 */
export const LEADER_FACT_RECORDER: FactRecorder = {
  recordServer,
  recordSlot(known, { after }, node, slot, protocol) {
    const state = getServerState(after, node);
    const proposal = state && protocol.getProposal(state, slot);
    if (!proposal) return known;
    const { ballot, value } = proposal;
    return withProposedValue(withAcceptRequest(known, ballot, value), value);
  },
};

/**
 * Records state shared by all slots: the last executed slot, the campaign ballot and the followed
 * ballot.
 */
function recordServer(
  facts: HistoryVariables,
  { before, after }: ObservedStep,
  node: Address,
  protocol: Protocol,
): HistoryVariables {
  const [was, is] = [getServerState(before, node), getServerState(after, node)];
  if (!is) return facts;
  const ran = recordCampaign(recordExecuted(facts, is, node, protocol), was, is, node, protocol);
  const ballot = getFollowedBallot(is, protocol);
  return was && ballot === getFollowedBallot(was, protocol)
    ? ran
    : recordPromise(recordFollowed(ran, ballot, node), ballot, node);
}

/** The acceptor's single promised ballot, which covers the whole log. */
function getFollowedBallot(state: ServerState, protocol: Protocol): Ballot | null {
  return protocol.getPromises(state)[0]?.[1] ?? null;
}

function recordFollowed(
  facts: HistoryVariables,
  ballot: Ballot | null,
  node: Address,
): HistoryVariables {
  const before = facts.followed[node - 1] ?? null;
  return compareBallots(ballot, before) <= 0
    ? facts
    : { ...facts, followed: facts.followed.with(node - 1, ballot) };
}

function recordExecuted(
  facts: HistoryVariables,
  state: ServerState,
  node: Address,
  protocol: Protocol,
): HistoryVariables {
  const executed = protocol.getLastExecutedSlot(state) ?? protocol.getKvState(state)?.applied ?? 0;
  if (executed <= (facts.executed[node - 1] ?? 0)) return facts;
  return { ...facts, executed: facts.executed.with(node - 1, executed) };
}

function recordCampaign(
  facts: HistoryVariables,
  was: ServerState | null,
  is: ServerState,
  node: Address,
  protocol: Protocol,
): HistoryVariables {
  const ballot = getCampaignBallot(is, protocol);
  const before = facts.campaigns[node - 1]?.ballot ?? null;
  // In a one-server cluster the campaign begins at startup, which is not an observed step.
  const known = before === null ? null : was && getCampaignBallot(was, protocol);
  if (isSameBallot(ballot, known)) return facts;
  const campaign = { ballot, before, promisers: [] };
  return { ...facts, campaigns: facts.campaigns.with(node - 1, campaign) };
}

const getCampaignBallot = (state: ServerState, protocol: Protocol): Ballot | null =>
  protocol.getCampaign(state)?.ballot ?? null;

/**
 * Adds the acceptor to those that promised a server's latest campaign ballot. A late promise for an
 * older ballot is ignored, since it has no effect.
 */
function recordPromise(
  facts: HistoryVariables,
  ballot: Ballot | null,
  node: Address,
): HistoryVariables {
  const owner = ballot?.server ?? 0;
  const campaign = facts.campaigns[owner - 1];
  if (!campaign || !isSameBallot(campaign.ballot, ballot) || campaign.promisers.includes(node))
    return facts;
  const promisers = [...campaign.promisers, node];
  return { ...facts, campaigns: facts.campaigns.with(owner - 1, { ...campaign, promisers }) };
}
