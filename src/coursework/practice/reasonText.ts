import { formatList } from '#protocols/shared/ruleText';
import { formatAcceptor } from './narration.ts';
import type { Attempt, CastVote, Conflict, Obstacle, Reason } from './reasons.ts';
import { type BallotFormat, getBallots, getValues, getVotes, type VoteTable } from './table.ts';

/**
 * Summarizes why a table of votes cannot occur, as a clause without a capital letter or a full
 * stop.
 */
export const describeReason = ({ ballot, values }: Reason, formatBallot: BallotFormat): string =>
  values.length > 1
    ? `one ballot has one value, but ballot ${formatBallot(ballot)} shows ${formatList(values)}`
    : `ballot ${formatBallot(ballot)} could not propose ${values.join()}`;

const formatVoters = (votes: readonly CastVote[]): string =>
  formatList(
    votes.map(({ acceptor }) => formatAcceptor(acceptor)),
    'or',
  );

/**
 * Explains why the obstacle's value cannot have been proposed in any ballot between `latest` (the
 * last ballot that can carry the value) and the impossible ballot.
 */
function describeBallotsBetween(
  table: VoteTable,
  { ballot, value, latest }: Obstacle,
  formatBallot: BallotFormat,
): string {
  const votes = getVotes(table).filter((it) => it.ballot > latest && it.ballot < ballot);
  const shown = getBallots(votes);
  const list = formatList(shown.map(formatBallot));
  const subject = shown.length > 1 ? `ballots ${list} belong` : `ballot ${list} belongs`;
  const taken = `${subject} to ${formatList(getValues(votes))}`;
  return shown.length === ballot - latest - 1
    ? taken
    : `${taken}, and an unused ballot ${latest ? `after ${formatBallot(latest)} ` : ''}would have to adopt a value other than ${value}`;
}

function explainObstacle(
  table: VoteTable,
  obstacle: Obstacle,
  formatBallot: BallotFormat,
): string[] {
  const { ballot, value, latest, higher } = obstacle;
  const between = describeBallotsBetween(table, obstacle, formatBallot);
  const majority = `Every majority includes ${formatVoters(higher)}`;
  if (!latest)
    return [
      `No earlier ballot can carry ${value}: ${between}.`,
      `${majority}, so ballot ${formatBallot(ballot)} hears of a vote and must adopt another value.`,
    ];
  const vote = getBallots(table).includes(latest) ? 'vote' : 'hidden vote';
  return [
    `The latest possible ${vote} for ${value} is in ballot ${formatBallot(latest)}: ${between}.`,
    `${majority}, whose votes outrank it.`,
  ];
}

function explainConflict(
  { needy, before, attempts }: Conflict,
  formatBallot: BallotFormat,
): string[] {
  const need = `Ballot ${formatBallot(needy.ballot)} needs a hidden vote for ${needy.value}, or every majority would make it adopt another value.`;
  const early =
    before < needy.ballot
      ? ` One must come before ballot ${formatBallot(before)}, since from then on no ballot is free to choose.`
      : '';
  const places =
    attempts.length > 1
      ? `There are ${attempts.length} places where it would count, and each makes a ballot impossible.`
      : 'There is one place where it would count, and that makes a ballot impossible.';
  return [`${need}${early}`, places];
}

/**
 * Returns the proof that a table of votes cannot occur, in short paragraphs. For a `conflict`, the
 * individual cases are shown after them; see `describeAttempt`.
 */
export function explainReason(
  table: VoteTable,
  reason: Reason,
  formatBallot: BallotFormat,
): string[] {
  switch (reason.kind) {
    case 'two-values':
      return ['A ballot belongs to one proposer, which sends the same value to every acceptor.'];
    case 'no-earlier-ballot':
    case 'outranked':
      return explainObstacle(table, reason.obstacle, formatBallot);
    case 'conflict':
      return explainConflict(reason, formatBallot);
    case 'searched':
      return [
        `All histories were searched, with every possible hidden vote. In each one that fits the earlier ballots, every majority makes ballot ${formatBallot(reason.ballot)} adopt another value.`,
      ];
  }
}

export function describeAttempt(
  { hidden, obstacle, isContested }: Attempt,
  formatBallot: BallotFormat,
): string {
  const ballot = formatBallot(hidden.ballot);
  const why = isContested
    ? `both ${hidden.value} and ${obstacle.value} need ballot ${ballot}`
    : `every majority includes ${formatVoters(obstacle.higher)}, and so reports another value as its highest`;
  return `If ${formatAcceptor(hidden.acceptor)} hides ${hidden.value} at ${ballot}, ballot ${formatBallot(obstacle.ballot)} cannot propose ${obstacle.value}: ${why}.`;
}
