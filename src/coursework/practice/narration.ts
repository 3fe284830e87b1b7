import { joinPhrases, type Phrase, type PhraseOrString, phrase } from '#protocols/shared/phrase';
import { formatList } from '#protocols/shared/ruleText';
import { formatAddress } from '#simulator/address';
import type { Frame } from './machines.ts';
import { type BallotFormat, getHighestVote, type TableVote, type VoteTable } from './table.ts';

export const formatAcceptor = (acceptor: number): string => formatAddress(acceptor + 1);

export const formatAcceptors = (acceptors: readonly number[]): string =>
  formatList(acceptors.map(formatAcceptor));

export const formatVote = (
  { ballot, value }: TableVote,
  formatBallot: BallotFormat = String,
): string => `${value} at ${formatBallot(ballot)}`;

/**
 * Joins a list of acceptors with the matching form of a verb, as in "S1 accepts" or "S1 and S2
 * accept".
 */
export const conjugate = (acceptors: readonly number[], verb: string): string =>
  `${formatAcceptors(acceptors)} ${verb}${acceptors.length === 1 ? 's' : ''}`;

/** Returns a clause that gives the highest vote that these acceptors report, and who reports it. */
export function describeHighestReport(
  votes: VoteTable,
  acceptors: readonly number[],
  formatBallot: BallotFormat,
): string {
  const highest = getHighestVote(votes, acceptors);
  if (!highest) return 'Nobody reports a vote';
  const reporters = acceptors.filter((acceptor) => votes[acceptor]?.ballot === highest.ballot);
  return `${conjugate(reporters, 'report')} ${formatVote(highest, formatBallot)}`;
}

function describeFrame(
  { step, replies, proposal, isDecided, acceptors }: Frame,
  formatBallot: BallotFormat,
): PhraseOrString {
  if (step.kind === 'restart') {
    if (step.to.length === 0) return 'The proposer crashes and restarts without its ballot.';
    const hasPromise = step.to.some((acceptor) => acceptors[acceptor]?.promised);
    return `${formatAcceptors(step.to)} crashes and restarts${hasPromise ? '' : ' without its promise'}.`;
  }
  const granted = replies.filter(({ kind }) => kind !== 'reject');
  const senders = [...new Set(granted.map(({ from }) => from))];
  if (step.kind === 'accept') {
    const twice = senders.length < granted.length ? ', and the reply arrives twice' : '';
    const decision = isDecided ? phrase` The proposer decides ${proposal ?? ''}.` : '';
    return phrase`${conjugate(senders, 'accept')} ${proposal ?? ''}${twice}.${decision}`;
  }
  const reports = granted.flatMap(({ from, vote }) =>
    vote ? [`${formatVote(vote, formatBallot)} (${formatAcceptor(from)})`] : [],
  );
  const reported = reports.length > 0 ? formatList(reports) : 'no vote';
  const heard = step.copies
    ? `${conjugate(step.to, 'promise')}, and a late copy of the old promise from ${formatAcceptors(step.copies)} counts too. They report ${reported}.`
    : `${conjugate(senders, 'promise')}, reporting ${reported}.`;
  const verb = granted.some(({ vote }) => vote?.value === proposal) ? 'adopts' : 'picks';
  return proposal === null ? heard : `${heard} The proposer ${verb} ${proposal}.`;
}

/**
 * A paragraph of a practice run's explanation, which describes the consecutive steps of one ballot.
 */
export interface Chapter {
  readonly ballot: number | undefined;
  readonly title: string;
  readonly text: Phrase;
  /** The number of steps that have been played at the end of this chapter. */
  readonly end: number;
}

export function narrate(frames: readonly Frame[], formatBallot: BallotFormat = String): Chapter[] {
  let start = 0;
  return frames.flatMap(({ step: { ballot } }, i) => {
    if (i + 1 < frames.length && frames[i + 1]?.step.ballot === ballot) return [];
    const text = joinPhrases(
      frames.slice(start, i + 1).map((frame) => describeFrame(frame, formatBallot)),
      ' ',
    );
    start = i + 1;
    const title = ballot ? `Ballot ${formatBallot(ballot)}` : 'Crash';
    return [{ ballot, title, text, end: start }];
  });
}
