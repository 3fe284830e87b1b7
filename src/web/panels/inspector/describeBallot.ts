import type { BallotPromise, SlotBallot } from '#engine/narration/facts/ballots/slotVotes';
import { formatBallot } from '#protocols/shared/ballot';
import { formatServers } from '#protocols/shared/ruleText';
import type { Value } from '#protocols/shared/value';

/** A part of a sentence: either text, or a value that is drawn as a coloured badge. */
export type SentencePart = string | { readonly value: Value };

const formatAcceptors = (promises: readonly BallotPromise[]): string =>
  formatServers(promises.map(({ acceptor }) => acceptor).toSorted((a, b) => a - b));

/**
 * Returns a sentence that says who promised a ballot, and whether its proposer was free to choose a
 * value or had to adopt one.
 */
export function describeBallot(ballot: SlotBallot, majority: number): readonly SentencePart[] {
  const { promises, proposals, highestReport } = ballot;
  const counted = promises.filter(({ fate }) => fate === 'counted');
  const everyone = `${promises.length > 0 ? formatAcceptors(promises) : 'Nobody'} promised`;
  const [proposal, ...more] = proposals;
  if (proposal && more.length > 0)
    return [
      `${everyone}, and the ballot has both `,
      { value: proposal.value },
      ...more.flatMap(({ value }) => [' and ', { value }]),
      ', which breaks the rule.',
    ];
  const tally = `${everyone}; the proposer received ${counted.length} of the ${majority} promises needed`;
  const inTime = promises.some(({ fate }) => fate === 'late') ? ' in time' : '';
  const hasMajority = counted.length >= majority;
  if (!proposal)
    return [
      hasMajority
        ? `${everyone}, and nothing was proposed here.`
        : `${tally}${inTime} and proposed nothing.`,
    ];
  const value = { value: proposal.value };
  const breach = [', but ', value, ' was proposed, which breaks the rule.'];
  if (!hasMajority) return [tally, ...breach];
  const others = promises.filter(({ fate }) => fate !== 'counted');
  const aside =
    others.length > 0
      ? ` (${formatAcceptors(others)} too, but the proposer went on without ${others.length > 1 ? 'them' : 'it'})`
      : '';
  const opening = `${formatAcceptors(counted)} promised${aside}`;
  if (!highestReport)
    return [`${opening}; no vote was reported, so the proposer could pick any value: `, value, '.'];
  return [
    `${opening}; the highest vote reported was `,
    { value: highestReport.value },
    ` in ${formatBallot(highestReport.ballot)}`,
    ...(proposal.basis === 'forced' ? [', so that value was forced.'] : breach),
  ];
}
