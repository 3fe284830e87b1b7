import { range } from 'd3-array';
import { getMessageCategory } from '../../cluster/messages';
import { compareBallots, formatBallot, isSameBallot } from '../../paxos/ballot';
import { phrase } from '../../paxos/phrase';
import { formatValue } from '../../paxos/ruleText';
import { NO_OP } from '../../paxos/value';
import type { Vote } from '../../paxos/vote';
import { type ChosenValue, getSlotFacts } from '../../protocol-api/historyVariables';
import { formatAddress } from '../../sim/address';
import {
  type Contest,
  type ContestBallot,
  type ContestProposal,
  findChoiceEvent,
  findLatestContest,
  listDecisions,
} from '../explanation/contest';
import type { RunSource } from '../explanation/recentEvents';
import type { Milestone } from '../playback/milestones';
import { getHighestSlot } from '../queries/logCells';
import type { Consequence, OutcomeSource } from './consequences';
import { formatServerList } from './describeEnvironment';
import { describeAnswer } from './describeState';
import { getProtocolLabels } from './protocolLabels';

/** Whether proposers set out with different values. Otherwise one request has merely needed several ballots. */
export function hasRivalValues({ ballots }: Contest): boolean {
  const values = new Set(ballots.map(({ ownValue, proposal }) => ownValue ?? proposal?.value));
  values.delete(undefined);
  values.delete(NO_OP);
  return values.size > 1;
}

/** Who won a slot and why, the most important first. Empty until a value is chosen. */
export function describeContest(contest: Contest, source: OutcomeSource): readonly Consequence[] {
  const [choice] = contest.choices;
  if (!choice) return [];
  const { position } = getProtocolLabels(source.snapshot.protocol);
  const result = {
    at: findChoiceEvent(contest) ?? contest.lastEvent,
    text: `${formatValue(choice.value)} won ${position} ${contest.slot} at ${formatBallot(choice.ballot)}`,
    isRequired: true,
  };
  return [
    result,
    describeDecidingProposal(contest, choice),
    ...describeLaterChoices(contest, source),
    ...describeWaitingClients(source),
    describePreemption(contest, choice),
    describeAbandonment(contest, choice),
  ].filter((one) => one !== null);
}

/** The ballot that chose, if a vote bound it. Otherwise the last one that had to give up its own value says more. */
function describeDecidingProposal({ ballots }: Contest, choice: ChosenValue): Consequence | null {
  const gaveUp = ({ ownValue, proposal }: ContestBallot): boolean =>
    proposal?.value === choice.value && ownValue !== null && ownValue !== choice.value;
  const chooser = ballots.find(({ ballot }) => isSameBallot(ballot, choice.ballot));
  const wasBound = chooser !== undefined && (gaveUp(chooser) || Boolean(chooser.proposal?.beaten));
  const told = wasBound ? chooser : (ballots.findLast(gaveUp) ?? chooser);
  if (!told?.proposal) return null;
  return {
    at: told.proposal.eventIndex - 0.5,
    text: describeReason(told, told.proposal),
    isRequired: true,
  };
}

function describeReason(
  { ballot, ownValue }: ContestBallot,
  { basis, value, highest, beaten }: ContestProposal,
): string {
  const proposer = formatAddress(ballot.server);
  const proposed = formatValue(value);
  if (basis === 'againstRule') return `${proposer} proposed ${proposed} against the rule`;
  if (!highest) return `${proposer}’s majority reported no vote, so it proposed ${proposed}`;
  if (beaten)
    return `${describeHigherVote(highest, beaten)}, so ${proposer} had to propose ${proposed}`;
  const instead =
    ownValue === null || ownValue === value ? '' : ` instead of ${formatValue(ownValue)}`;
  return `${proposer} had to adopt ${proposed} from ${formatBallot(highest.ballot)}${instead}`;
}

/** The caption for the start of a phase 2 whose proposer has heard of votes for different values; otherwise null. */
export function describeHighestVote(
  { eventIndex, parts }: Milestone,
  source: RunSource,
): string | null {
  if (parts[0]?.kind !== 'accept') return null;
  const told = findLatestContest(source)?.ballots.find(
    ({ proposal }) => proposal?.eventIndex === eventIndex,
  );
  const { highest, beaten, basis } = told?.proposal ?? {};
  if (!told || !highest || !beaten || basis !== 'forced') return null;
  return `${describeHigherVote(highest, beaten)}, so ${formatAddress(told.ballot.server)} must propose ${formatValue(highest.value)}.`;
}

const describeHigherVote = (highest: Vote, beaten: Vote): string =>
  `${formatValue(highest.value)} at ${formatBallot(highest.ballot)} beats ${formatValue(beaten.value)} at ${formatBallot(beaten.ballot)}`;

function describePreemption({ ballots }: Contest, choice: ChosenValue): Consequence | null {
  // Under a leader, an accept is also rejected if it overtakes its prepare, which preempts nobody.
  const rejected = ballots
    .flatMap(({ rejection, ...rest }) => (rejection ? { ...rest, ...rejection } : []))
    .filter(({ ballot, promised }) => compareBallots(ballot, promised) <= 0);
  for (const first of rejected) {
    const proposer = first.ballot.server;
    const rival = first.promised.server;
    const isMutual =
      rival !== proposer &&
      rejected.some(
        ({ ballot, promised }) => ballot.server === rival && promised.server === proposer,
      );
    if (isMutual)
      return {
        at: first.reply.sentEventIndex,
        text: `${formatServerList([proposer, rival].sort())} preempted each other`,
      };
  }
  const loser = rejected.findLast(
    ({ proposal, ownValue }) => (proposal?.value ?? ownValue ?? choice.value) !== choice.value,
  );
  if (!loser) return null;
  const { request, reply, proposal } = loser;
  const isAccept = proposal !== null && getMessageCategory(request.message) === 'accept';
  const refused = isAccept ? `late accept for ${formatValue(proposal.value)}` : 'prepare';
  return {
    at: reply.sentEventIndex,
    text: `${formatAddress(reply.from)} rejected ${formatAddress(request.from)}’s ${refused}`,
  };
}

/** A rival that came too late has neither adopted a value nor had to be rejected. */
function describeAbandonment({ ballots }: Contest, choice: ChosenValue): Consequence | null {
  for (const { ballot, ownValue, abandonedAt } of ballots.toReversed()) {
    if (abandonedAt === null || ownValue === null || ownValue === choice.value) continue;
    const proposer = formatAddress(ballot.server);
    return {
      at: abandonedAt,
      text: `${proposer} learned the decision before it could propose ${formatValue(ownValue)}`,
    };
  }
  return null;
}

function describeWaitingClients({ requests }: OutcomeSource): readonly Consequence[] {
  return requests
    .filter(({ attempts, endedAt }) => attempts.length > 0 && !Number.isFinite(endedAt))
    .map((request) => ({ at: request.endedAt, text: describeAnswer(request), isRequired: true }));
}

/** A client's request that has lost the slot gets a later one. */
function describeLaterChoices(
  { slot, ballots, choices }: Contest,
  source: OutcomeSource,
): readonly Consequence[] {
  const { snapshot } = source;
  const { position } = getProtocolLabels(snapshot.protocol);
  const losers = new Set(ballots.flatMap(({ ownValue, proposal }) => [ownValue, proposal?.value]));
  losers.delete(NO_OP);
  for (const { value } of choices) losers.delete(value);
  return range(slot + 1, getHighestSlot(snapshot) + 1).flatMap((later): Consequence | [] => {
    const [chosen] = getSlotFacts(snapshot.facts, later).chosen;
    if (!chosen || !losers.delete(chosen.value)) return [];
    return {
      at: listDecisions(source, later)[0]?.eventIndex ?? source.eventIndex,
      text: phrase`${formatValue(chosen.value)} was chosen in ${position} ${later}`,
      isRequired: true,
    };
  });
}
