import { greatest, min, range } from 'd3-array';
import { getQuorumSizeAt } from '../../cluster/members';
import { compareBallots, formatBallot, isSameBallot } from '../../paxos/ballot';
import { type PhraseOrString, phrase, renderPhrase } from '../../paxos/phrase';
import { formatValue } from '../../paxos/ruleText';
import { NO_OP, type Value } from '../../paxos/value';
import { type ChosenValue, getSlotFacts } from '../../protocol-api/historyVariables';
import { type Address, formatAddress } from '../../sim/address';
import { findHighestVote } from '../facts/adoptionFacts';
import { type Contest, type ContestBallot, listLosers } from '../facts/contest';
import { type BallotPhase, findDecidingVote, isCountedPromise, listPhases } from '../facts/phases';
import type { RunSource } from '../facts/recentEvents';
import { countSlotEvents } from '../history/slotTrace';
import { hasBusyClient } from '../history/visibleChanges';
import { getHighestSlot } from '../snapshot/logCells';
import { getProtocolLabels } from '../snapshot/protocolLabels';
import type { Milestone } from '../stops/milestones';
import type { Consequence, OutcomeSource } from './consequences';
import { describeAnswers } from './describeAnswers';
import { describeLateMessages } from './describeIgnored';
import { describeFact, describeHigherVote } from './factWords';

/** Whether proposers set out with different values. Otherwise one request has merely needed several ballots. */
export function hasRivalValues({ ballots }: Contest): boolean {
  const values = new Set(ballots.map(({ ownValue, proposal }) => ownValue ?? proposal?.value));
  values.delete(undefined);
  values.delete(NO_OP);
  return values.size > 1;
}

/** The reasons of more losers than this do not fit in a sentence. */
const MAX_REASONS = 2;

/** What was chosen in which ballot, and what became of the values that lost. Empty until a value is chosen. */
export function describeContest(contest: Contest, source: OutcomeSource): readonly Consequence[] {
  const [choice] = contest.choices;
  if (!choice) return [];
  const { position, first } = getProtocolLabels(source.snapshot.protocol);
  const place = getHighestSlot(source.snapshot) > first ? ` in ${position} ${contest.slot},` : '';
  const result = phrase`${formatValue(choice.value)} was chosen${place} in ballot ${formatBallot(choice.ballot)}`;
  const about = { at: contest.lastEvent, isRequired: true };
  const allAnswers = describeAnswers(source);
  // The line that says why a client is still waiting takes the room of the other clients' answers.
  const isHeldUp = hasBusyClient(source.snapshot.world);
  const answers = allAnswers.filter(({ isRequired }) => isRequired || !isHeldUp);
  const scattered = findScatteredMajority(contest, source);
  if (scattered !== undefined) {
    const votes = phrase`a majority accepted ${formatValue(scattered)}, but never in the same ballot`;
    return [{ ...about, text: votes }, { ...about, text: result, isListed: true }, ...answers];
  }
  const losses = describeLosers(contest, choice, source).map((text) => ({
    ...about,
    text,
    isListed: true,
    isCompound: true,
  }));
  // Told first, the choice would seem to be the reason for an adoption that came before it.
  const hasOneLoser = listLosers(contest).length === 1;
  const adopter = hasOneLoser ? findEarlyAdopter(contest, choice, source) : undefined;
  const told = adopter
    ? [
        ...losses,
        {
          ...about,
          text: describeLateChoice(contest, adopter, place, source),
          isListed: true,
          isCompound: true,
        },
      ]
    : [{ ...about, text: result }, ...losses];
  return [
    ...told,
    ...describeLateMessages(source).map(({ text }) => ({ at: contest.lastEvent, text })),
    ...answers,
  ];
}

/** Names the adopter's ballot too, if that has chosen the value again. */
function describeLateChoice(
  { slot }: Contest,
  adopter: ContestBallot,
  place: string,
  { snapshot }: RunSource,
): PhraseOrString {
  const { chosen } = getSlotFacts(snapshot.facts, slot);
  const { value, ballot } = chosen[0] as ChosenValue;
  const isChosenAgain = chosen.some((one) => isSameBallot(one.ballot, adopter.ballot));
  const first = formatBallot(ballot);
  const ballots = isChosenAgain
    ? `both ${first} and ${formatBallot(adopter.ballot)}`
    : `ballot ${first}`;
  return phrase`${formatValue(value)} was chosen only after that adoption,${place} in ${ballots}`;
}

/** A rival ballot that gave up its own value for the choosing ballot's, before that had its majority. */
function findEarlyAdopter(
  contest: Contest,
  choice: ChosenValue,
  source: RunSource,
): ContestBallot | undefined {
  const { ballots } = contest;
  const chosenAt = findChoosingEvent(listPhases(source, contest));
  return ballots.find(({ ownValue, proposal }) => {
    if (proposal?.basis !== 'forced' || !proposal.highest || ownValue === null) return false;
    const isGivenUp =
      listLosers(contest).includes(ownValue) &&
      ballots.every((one) => one.proposal?.value !== ownValue);
    return (
      isGivenUp &&
      isSameBallot(proposal.highest.ballot, choice.ballot) &&
      proposal.eventIndex < chosenAt
    );
  });
}

const findChoosingEvent = (phases: readonly BallotPhase[]): number =>
  min(phases, (phase) => findDecidingVote(phase)?.eventIndex) ?? 0;

/** A value that has lost although it looks chosen, because its votes in all ballots add up to a majority. */
function findScatteredMajority(contest: Contest, { snapshot }: RunSource): Value | undefined {
  const { ballots } = getSlotFacts(snapshot.facts, contest.slot);
  return listLosers(contest).find((loser) => {
    const voters = ballots.flatMap(({ value, acceptors }) => (value === loser ? acceptors : []));
    return new Set(voters).size >= getQuorumSizeAt(snapshot.world, contest.slot);
  });
}

function describeLosers(
  contest: Contest,
  choice: ChosenValue,
  source: OutcomeSource,
): readonly PhraseOrString[] {
  const { position } = getProtocolLabels(source.snapshot.protocol);
  const losers = listLosers(contest);
  const laterSlots = losers.map((value) => findLaterChoice(contest.slot, value, source));
  const movedCount = laterSlots.filter((slot) => slot !== undefined).length;
  const hasRoomForReasons = losers.length + movedCount <= MAX_REASONS;
  if (!hasRoomForReasons) return [countLosers(losers.length, movedCount, position)];
  return losers.map((value, index) => {
    const later = laterSlots[index];
    const move = later === undefined ? '' : ` and moved to ${position} ${later}`;
    return phrase`${formatValue(value)} lost${move} because ${describeLoss(value, contest, choice, source)}`;
  });
}

function countLosers(count: number, movedCount: number, position: string): string {
  const lost = `${count} other values lost`;
  if (movedCount === 0) return lost;
  const subject = movedCount < count ? `, and ${movedCount} of them` : ' and';
  const places = movedCount === 1 ? `a later ${position}` : `later ${position}s`;
  return `${lost}${subject} moved to ${places}`;
}

/** Goes by the ballot that came furthest with the value. */
function describeLoss(
  value: Value,
  contest: Contest,
  choice: ChosenValue,
  source: RunSource,
): PhraseOrString {
  const { ballots } = contest;
  const phases = listPhases(source, contest);
  const proposing = ballots.findLast(({ proposal }) => proposal?.value === value);
  if (!proposing)
    return describeUnproposed(
      ballots.filter(({ ownValue }) => ownValue === value),
      phases,
      source,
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

/** The servers that were cut off from the majority when a value was first chosen. */
function listCutOffServers(
  { trace }: RunSource,
  phases: readonly BallotPhase[],
): readonly Address[] {
  const chosenAt = findChoosingEvent(phases);
  const standing = trace.slotEvents[countSlotEvents(trace.slotEvents, chosenAt) - 1]?.after;
  return standing?.servers.flatMap(({ isCutOff }, index) => (isCutOff ? index + 1 : [])) ?? [];
}

/** @param ballots those whose proposer wanted the value, and never sent an accept for it */
function describeUnproposed(
  ballots: readonly ContestBallot[],
  phases: readonly BallotPhase[],
  source: RunSource,
): PhraseOrString {
  const last = ballots.findLast(({ proposal }) => proposal) ?? (ballots.at(-1) as ContestBallot);
  const proposer = formatAddress(last.proposer);
  const { proposal } = last;
  if (proposal?.highest && proposal.basis === 'forced')
    return describeFact(
      { kind: 'adoptedInstead', proposer: last.proposer, vote: proposal.highest },
      source.snapshot.protocol,
    );
  if (proposal) return `${proposer} proposed ${formatValue(proposal.value)} against the rule`;
  if (listCutOffServers(source, phases).includes(last.proposer))
    return `${proposer} was cut off from the majority`;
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
  return highest ? `the higher ballot ${formatBallot(highest)} preempted its ${phase.kind}` : null;
}

/** The caption for the start of a phase 2 whose proposer has heard of votes for different values; otherwise null. */
export function describeHighestVote(
  { eventIndex, parts }: Milestone,
  source: RunSource,
): string | null {
  const fact = parts[0]?.kind === 'accept' ? findHighestVote(source, eventIndex) : null;
  return fact && `${renderPhrase(describeFact(fact, source.snapshot.protocol))}.`;
}

/** A client's request that has lost the slot gets a later one. */
function findLaterChoice(slot: number, value: Value, { snapshot }: RunSource): number | undefined {
  return range(slot + 1, getHighestSlot(snapshot) + 1).find(
    (later) => getSlotFacts(snapshot.facts, later).chosen[0]?.value === value,
  );
}
