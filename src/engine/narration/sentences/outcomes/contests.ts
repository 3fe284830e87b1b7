import { type ChosenValue, getSlotFacts } from '#protocols/api/historyVariables';
import { getQuorumSizeAt } from '#protocols/registry/members';
import { getMessageCategory } from '#protocols/registry/messages';
import { compareBallots, formatBallot, isSameBallot } from '#protocols/shared/ballot';
import { phrase } from '#protocols/shared/phrase';
import { nameNewValue, nameValue } from '#protocols/shared/ruleText';
import type { Value } from '#protocols/shared/value';
import { formatAddress } from '#simulator/address';
import {
  type Contest,
  findContest,
  findLatestContest,
  listLosers,
} from '../../facts/ballots/contest.ts';
import { type AcceptorResponse, isCountedPromise, listPhases } from '../../facts/ballots/phases.ts';
import { cite, citeMessage } from '../../facts/evidence.ts';
import { findConcurrency } from '../../facts/focus/concurrency.ts';
import type { OutcomeScope } from '../../facts/focus/outcomeScope.ts';
import { getCause } from '../../facts/recentEvents.ts';
import { describeHigherVote } from '../factWords.ts';
import { inSlotIfSeveral, type Sentence } from './names.ts';

/**
 * Returns the competing ballots that the closing caption is about, if a value has been chosen in
 * their slot. Returns null after a change of leader, because leaders compete in elections instead.
 */
function findRivalry(scope: OutcomeScope): Contest | null {
  const { hasOverlap, contestedSlot } = findConcurrency(scope);
  if (hasOverlap || scope.takeover || !scope.request) return null;
  const contest =
    contestedSlot === null ? findLatestContest(scope) : findContest(scope, contestedSlot);
  const isSettled = contest !== null && contest.choices.length > 0;
  return isSettled && contest.lastEvent >= scope.since ? contest : null;
}

/** Explains why a value lost although a majority accepted it: its votes were in different ballots. */
export function describeScatteredVotes(scope: OutcomeScope): Sentence {
  const { facts, world } = scope.snapshot;
  const contest = findRivalry(scope);
  if (!contest) return null;
  const { ballots } = getSlotFacts(facts, contest.slot);
  const loser = listLosers(contest).find((one) => {
    const voters = ballots.flatMap(({ value, acceptors }) => (value === one ? acceptors : []));
    return new Set(voters).size >= getQuorumSizeAt(world, contest.slot);
  });
  if (loser === undefined) return null;
  const { value, ballot } = contest.choices[0] as ChosenValue;
  return cite(
    phrase`a majority accepted ${nameValue(loser)}, but never in the same ballot, and ${nameNewValue(value)} was chosen instead`,
    { server: ballot.server, slot: contest.slot },
  );
}

export function describeWinner(scope: OutcomeScope): Sentence {
  const contest = findRivalry(scope);
  const losers = contest ? listLosers(contest) : [];
  const [loser] = losers;
  if (!contest || loser === undefined) return null;
  const choice = contest.choices[0] as ChosenValue;
  const won = phrase`${nameNewValue(choice.value)} was chosen${inSlotIfSeveral(scope, contest.slot)}`;
  const evidence = { server: choice.ballot.server, slot: contest.slot };
  if (losers.length > 1)
    return cite(phrase`${won} instead of ${losers.length} other values`, evidence);
  const reason = scope.hasBug ? null : explainLoss(scope, contest, choice, loser);
  if (reason)
    return cite(phrase`${won}, because ${reason.text}`, { ...reason.evidence, ...evidence });
  return (
    describeAbandonedValue(scope, contest, loser) ??
    cite(phrase`${won} instead of ${nameValue(loser)}`, evidence)
  );
}

/** Says that the losing proposer learned the decision during phase 1, and so gave up its value. */
function describeAbandonedValue(scope: OutcomeScope, contest: Contest, loser: Value): Sentence {
  const ballot = contest.ballots.findLast(({ ownValue }) => ownValue === loser);
  const decision = ballot?.abandonedAt ? getCause(scope, ballot.abandonedAt) : undefined;
  if (!ballot || !decision || getMessageCategory(decision.message) !== 'decided') return null;
  const { proposer } = ballot;
  const winner = nameNewValue((contest.choices[0] as ChosenValue).value);
  return cite(
    phrase`${formatAddress(proposer)} wanted ${nameValue(loser)}, but learned from ${formatAddress(decision.from)} that ${winner} was chosen${inSlotIfSeveral(scope, contest.slot)}`,
    { server: proposer, slot: contest.slot, citations: citeMessage(decision) },
  );
}

function explainLoss(
  scope: OutcomeScope,
  contest: Contest,
  choice: ChosenValue,
  loser: Value,
): Sentence {
  const name = nameValue(loser);
  const phases = listPhases(scope, contest);
  const own = phases.filter(({ ballot }) => (ballot.proposal?.value ?? ballot.ownValue) === loser);
  const winning = phases.find(
    ({ kind, ballot }) => kind === 'prepare' && isSameBallot(ballot.ballot, choice.ballot),
  );
  const highest = winning?.ballot.proposal?.highest;
  const reported = winning?.responses.find(
    (one) => isCountedPromise(one) && one.vote?.value === loser,
  );
  if (reported?.vote && highest)
    return cite(describeHigherVote(highest, reported.vote), {
      citations: citeMessage(reported.reply),
    });
  // A vote would have been adopted if the winner had heard of it, whatever was rejected afterwards.
  const { ballots: votes } = getSlotFacts(scope.snapshot.facts, contest.slot);
  const hasVotes = votes.some(({ value }) => value === loser);
  const promise = winning?.responses.findLast((one) => isCountedPromise(one) && one.reply);
  if (hasVotes && winning)
    return cite(
      phrase`${formatAddress(choice.ballot.server)}’s majority reported no vote for ${name}`,
      {
        citations: citeMessage(promise?.reply, promise?.vote ? undefined : 'noVote').map(
          (citation) => ({ ...citation, slot: contest.slot }),
        ),
      },
    );
  const namesWinner = ({ higherBallot = null }: AcceptorResponse): boolean =>
    isSameBallot(higherBallot, choice.ballot);
  const preempted = own.findLast(
    ({ ballot, responses }) =>
      compareBallots(choice.ballot, ballot.ballot) > 0 && responses.some(namesWinner),
  );
  const rejections = own
    .filter(({ ballot }) => ballot === preempted?.ballot)
    .flatMap(({ responses }) => responses.filter(namesWinner));
  if (preempted && !hasVotes)
    return cite(
      phrase`ballot ${formatBallot(choice.ballot)} preempted ${formatBallot(preempted.ballot.ballot)} before any server accepted ${name}`,
      { citations: citeMessage(rejections.find(({ reply }) => reply)?.reply) },
    );
  const proposer = own[0]?.ballot.proposer ?? 0;
  const decision = scope.decisions.find(({ slot }) => slot === contest.slot);
  const wasCutOff = decision?.after.servers[proposer - 1]?.isCutOff;
  return wasCutOff
    ? cite(phrase`${formatAddress(proposer)} could not reach a majority with ${name}`, {})
    : null;
}
