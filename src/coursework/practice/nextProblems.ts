import { range } from 'd3-array';
import { majoritySize } from '#protocols/shared/quorum';
import { NO_OP } from '#protocols/shared/value';
import { type Acceptor, getProposal, type Reply, type Request, stepAcceptor } from './machines.ts';
import { formatAcceptor, formatVote } from './narration.ts';
import { VALUE_NAMES } from './series.ts';
import { getValues, getVotes, type TableVote } from './table.ts';
import { getTakeoverProposals, type LogPromise, type SlotProposal } from './takeover.ts';

export interface AcceptorProblem {
  readonly acceptor: Acceptor;
  readonly request: Request;
}

export interface ProposerProblem {
  readonly size: number;
  /** The proposer's ballot and its own value. */
  readonly own: TableVote;
  readonly promises: readonly Reply[];
}

/** A Multi-Paxos leader that has just completed phase 1. */
export interface LeaderProblem {
  readonly size: number;
  readonly ballot: number;
  /** The promises from a majority of acceptors. Each promise lists the same number of slots. */
  readonly logs: readonly LogPromise[];
}

export type NextProblem = AcceptorProblem | ProposerProblem | LeaderProblem;

/** The names for commands in a problem. There are as many as there are colours for values. */
export const COMMAND_NAMES: readonly string[] = ['A', 'B', 'C', 'D', 'E', 'F'];

export interface Question {
  readonly label: string;
  readonly options: readonly string[];
  readonly right: string;
  /**
   * An explanation of this question's answer, in addition to the explanation of the whole problem.
   */
  readonly why?: string;
}

/**
 * The questions of a "What happens next?" problem, with their right answers, which come from
 * running the real state machines.
 */
export interface Marking {
  readonly questions: readonly Question[];
  readonly explanation: string;
  /** A key that is equal for problems that differ only in their numbers and names. */
  readonly shape: string;
}

const WAIT = 'Nothing yet';

export const formatRequest = ({ kind, ballot, value }: Request): string =>
  kind === 'prepare' ? `prepare(${ballot})` : `accept(${ballot}, ${value})`;

const formatOptionalVote = (vote: TableVote | null): string =>
  vote ? formatVote(vote) : 'no vote';

const ask = (label: string, right: string, others: readonly string[]): Question => ({
  label,
  right,
  options: [...new Set([right, ...others])].sort((a, b) =>
    a.localeCompare(b, 'en', { numeric: true }),
  ),
});

function markAcceptor({ acceptor, request }: AcceptorProblem): Marking {
  const { promised, vote } = acceptor;
  const { kind, ballot } = request;
  const { after, reply } = stepAcceptor(acceptor, request);
  const promise = (reported: TableVote | null): string =>
    `promise(${ballot}, ${formatOptionalVote(reported)})`;
  const replies = {
    promise: promise(reply.vote),
    accepted: `accepted(${ballot})`,
    reject: 'reject',
  };
  const relabelled = vote && { ...vote, ballot };
  const offered = kind === 'prepare' ? [null, vote, vote && { ...vote, ballot: promised }] : [];
  const order = ['below', 'equal to', 'above'][Math.sign(ballot - promised) + 1];
  const outcomes = {
    reject: 'rejects it and changes nothing.',
    promise: `promises it. ${vote ? `It keeps its vote, and reports it with the ballot in which it was cast, ${vote.ballot}.` : 'It has no vote to report.'}`,
    accepted: `accepts${vote ? ', and the new vote replaces the old one' : ''}.${ballot > promised ? ` It needs no prepare first, and the vote raises its promise to ${ballot}.` : ''}`,
  };
  const votes = [vote, relabelled, kind === 'accept' ? request : null];
  return {
    questions: [
      ask('Its reply', replies[reply.kind], [...offered.map(promise), replies.accepted, 'reject']),
      ask('Promised afterwards', `${after.promised}`, [
        `${promised}`,
        `${ballot}`,
        `${Math.max(promised, ballot) + 1}`,
      ]),
      ask('Accepted afterwards', formatOptionalVote(after.vote), votes.map(formatOptionalVote)),
    ].filter(({ options }) => options.length > 1),
    explanation: `Ballot ${ballot} is ${order} the promised ballot ${promised}, so the acceptor ${outcomes[reply.kind]}`,
    shape: `${kind} ${order} ${vote && Math.sign(ballot - vote.ballot)}`,
  };
}

function markProposer({ size, own, promises }: ProposerProblem): Marking {
  const proposal = getProposal(size, own, promises);
  const current = promises.filter(({ ballot }) => ballot === own.ballot);
  const count = new Set(current.map(({ from }) => from)).size;
  const votes = getVotes(current.map(({ vote }) => vote));
  const highest = votes.at(-1);
  const notes = promises.flatMap(({ from, ballot }, i) => {
    if (ballot !== own.ballot)
      return `${formatAcceptor(from)}’s promise is for ballot ${ballot}, so it does not count.`;
    const isRepeated = promises.slice(0, i).some((other) => other.from === from);
    return isRepeated ? `${formatAcceptor(from)}’s promise counts only once.` : [];
  });
  const outcome =
    proposal === null
      ? 'The proposer must wait: an acceptor that it has not heard from may hold the vote that it has to adopt.'
      : highest
        ? `The highest vote that they report is ${formatVote(highest)}, so the proposer must propose ${proposal}.`
        : `None of them reports a vote, so the proposer is free to propose its own value, ${proposal}.`;
  const tally = `Ballot ${own.ballot} needs ${majoritySize(size)} promises and has ${count}.`;
  return {
    questions: [ask('It proposes', proposal ?? WAIT, [...VALUE_NAMES, WAIT])],
    explanation: [...notes, tally, outcome].join(' '),
    shape: `${size} ${count} ${notes.length} ${votes.map(({ value }) => value === highest?.value)}`,
  };
}

/** The votes reported for each slot, lowest ballot first. */
export const getSlotVotes = (logs: readonly LogPromise[]): TableVote[][] =>
  range(logs[0]?.votes.length ?? 0).map((slot) =>
    getVotes(logs.map(({ votes }) => votes[slot] ?? null)),
  );

function explainSlot(votes: readonly TableVote[], proposal: SlotProposal | undefined): string {
  if (!proposal) return 'No vote here or later, so it stays free for a new command.';
  const { value, reported } = proposal;
  if (reported === null) return 'No vote, but a later slot has one. A no-op fills the hole.';
  const highest = formatVote({ ballot: reported, value });
  const outranked = votes.findLast((vote) => vote.value !== value);
  return outranked
    ? `${highest} outranks ${formatVote(outranked)}.`
    : `${highest} is the ${votes.length > 1 ? 'highest' : 'only'} vote reported.`;
}

function markLeader({ logs }: LeaderProblem): Marking {
  const proposals = getTakeoverProposals(logs);
  const columns = getSlotVotes(logs);
  return {
    questions: columns.map((votes, index) => ({
      label: `Slot ${index + 1}`,
      options: [
        ...getValues(votes)
          .filter((value) => value !== NO_OP)
          .sort(),
        NO_OP,
        WAIT,
      ],
      right: proposals[index]?.value ?? WAIT,
      why: explainSlot(votes, proposals[index]),
    })),
    explanation:
      'Each slot is its own instance of Paxos. Its highest reported vote may already be chosen, so the leader proposes that value again.',
    shape: columns.map((votes) => getValues(votes).length).join(),
  };
}

export function markNextProblem(problem: NextProblem): Marking {
  if ('logs' in problem) return markLeader(problem);
  return 'acceptor' in problem ? markAcceptor(problem) : markProposer(problem);
}
