import { greatest, range } from 'd3-array';
import { compareBallots, formatBallot, isSameBallot } from '../../paxos/ballot';
import { type PhraseOrString, phrase } from '../../paxos/phrase';
import { formatValue } from '../../paxos/ruleText';
import { NO_OP, type Value } from '../../paxos/value';
import type { Vote } from '../../paxos/vote';
import { type ChosenValue, getSlotFacts } from '../../protocol-api/historyVariables';
import { formatAddress } from '../../sim/address';
import { type Contest, type ContestBallot, findLatestContest } from '../explanation/contest';
import { type BallotPhase, isCountedPromise, listPhases } from '../explanation/phases';
import type { RunSource } from '../explanation/recentEvents';
import type { Milestone } from '../playback/milestones';
import { getHighestSlot } from '../queries/logCells';
import type { Consequence, OutcomeSource } from './consequences';
import { describeAnswer } from './describeState';
import { getProtocolLabels } from './protocolLabels';

/** Whether proposers set out with different values. Otherwise one request has merely needed several ballots. */
export function hasRivalValues({ ballots }: Contest): boolean {
  const values = new Set(ballots.map(({ ownValue, proposal }) => ownValue ?? proposal?.value));
  values.delete(undefined);
  values.delete(NO_OP);
  return values.size > 1;
}

/** What was chosen in which ballot, and one reason for each value that lost. Empty until a value is chosen. */
export function describeContest(contest: Contest, source: OutcomeSource): readonly Consequence[] {
  const [choice] = contest.choices;
  if (!choice) return [];
  const { position, first } = getProtocolLabels(source.snapshot.protocol);
  const place = getHighestSlot(source.snapshot) > first ? ` in ${position} ${contest.slot},` : '';
  const result = phrase`${formatValue(choice.value)} was chosen${place} in ballot ${formatBallot(choice.ballot)}`;
  const phases = listPhases(source, contest);
  const losers = listLosers(contest);
  const reasons = losers.map(
    (value) => phrase`${formatValue(value)} lost: ${describeLoss(value, contest, phases, choice)}`,
  );
  const sentences = [result, ...reasons, ...describeLaterChoices(contest.slot, losers, source)];
  return [
    ...sentences.map((text) => ({ at: contest.lastEvent, text, isRequired: true })),
    ...describeWaitingClients(source),
  ];
}

function listLosers({ ballots, choices }: Contest): readonly Value[] {
  const values = ballots.flatMap(({ ownValue, proposal }) =>
    [ownValue ?? [], proposal?.value ?? []].flat(),
  );
  const isLoser = (value: Value): boolean =>
    value !== NO_OP && !choices.some((one) => one.value === value);
  return [...new Set(values)].filter(isLoser);
}

/** Goes by the ballot that came furthest with the value. */
function describeLoss(
  value: Value,
  { ballots }: Contest,
  phases: readonly BallotPhase[],
  choice: ChosenValue,
): PhraseOrString {
  const proposing = ballots.findLast(({ proposal }) => proposal?.value === value);
  if (!proposing)
    return describeUnproposed(
      ballots.filter(({ ownValue }) => ownValue === value),
      phases,
    );
  const phase1 = phases.find(
    ({ kind, ballot }) =>
      kind === 'prepare' &&
      isSameBallot(ballot.ballot, choice.ballot) &&
      ballot.proposal?.value === choice.value,
  );
  const { highest, basis } = phase1?.ballot.proposal ?? {};
  const chooser = formatAddress(choice.ballot.server);
  if (basis === 'againstRule')
    return `${chooser} proposed ${formatValue(choice.value)} against the rule`;
  const reports = (phase1?.responses ?? [])
    .filter(isCountedPromise)
    .flatMap(({ vote }) => vote ?? []);
  const reported = reports.find((vote) => vote.value === value);
  if (reported && highest) return describeHigherVote(highest, reported);
  const accept = phases.find(({ kind, ballot }) => kind === 'accept' && ballot === proposing);
  const hasVotes = accept?.responses.some(({ result }) => result === 'accepted');
  // A vote would have been adopted if the winner had heard of it, whatever was rejected afterwards.
  const rejection = hasVotes && phase1 ? null : describeRejection(accept);
  return rejection ?? `${chooser}’s majority reported no vote for it`;
}

/** @param ballots those whose proposer wanted the value, and never sent an accept for it */
function describeUnproposed(
  ballots: readonly ContestBallot[],
  phases: readonly BallotPhase[],
): PhraseOrString {
  const last = ballots.findLast(({ proposal }) => proposal) ?? (ballots.at(-1) as ContestBallot);
  const proposer = formatAddress(last.proposer);
  const { proposal } = last;
  if (proposal?.highest && proposal.basis === 'forced')
    return `${proposer} had to adopt ${formatValue(proposal.value)} from ${formatBallot(proposal.highest.ballot)}`;
  if (proposal) return `${proposer} proposed ${formatValue(proposal.value)} against the rule`;
  const prepare = phases.find(({ kind, ballot }) => kind === 'prepare' && ballot === last);
  const hasMajority =
    prepare !== undefined &&
    prepare.responses.filter(({ result }) => result === 'promised').length >= prepare.majority;
  const rejection = hasMajority ? null : describeRejection(prepare);
  if (rejection) return rejection;
  return last.abandonedAt === null
    ? `${proposer} did not finish phase 1`
    : `${proposer} learned the decision before phase 2`;
}

/** Null if no acceptor had promised a higher ballot. */
function describeRejection(phase: BallotPhase | undefined): string | null {
  if (!phase) return null;
  const higher = phase.responses.flatMap(({ higherBallot }) =>
    higherBallot && compareBallots(higherBallot, phase.ballot.ballot) > 0 ? higherBallot : [],
  );
  const highest = greatest(higher, compareBallots);
  return highest
    ? `its ${phase.kind} was rejected, because ${formatBallot(highest)} is higher`
    : null;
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
  return `${describeHigherVote(highest, beaten)}, so ${formatAddress(told.proposer)} must propose ${formatValue(highest.value)}.`;
}

const describeHigherVote = (highest: Vote, beaten: Vote): string =>
  `${formatValue(highest.value)} at ${formatBallot(highest.ballot)} beats ${formatValue(beaten.value)} at ${formatBallot(beaten.ballot)}`;

export function describeWaitingClients({ requests }: OutcomeSource): readonly Consequence[] {
  return requests
    .filter(({ attempts, endedAt }) => attempts.length > 0 && !Number.isFinite(endedAt))
    .map((request) => ({ at: request.endedAt, text: describeAnswer(request), isRequired: true }));
}

/** A client's request that has lost the slot gets a later one. */
function describeLaterChoices(
  slot: number,
  losers: readonly Value[],
  { snapshot }: OutcomeSource,
): readonly PhraseOrString[] {
  const { position } = getProtocolLabels(snapshot.protocol);
  const laterSlots = range(slot + 1, getHighestSlot(snapshot) + 1);
  return losers.flatMap((value) => {
    const later = laterSlots.find(
      (one) => getSlotFacts(snapshot.facts, one).chosen[0]?.value === value,
    );
    return later === undefined
      ? []
      : phrase`${formatValue(value)} was then chosen in ${position} ${later}`;
  });
}
