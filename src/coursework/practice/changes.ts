import type { Request, Step } from './machines.ts';
import { VALUE_NAMES } from './series.ts';

/**
 * A change to basic Paxos that a practice problem asks the student to judge. It is unsafe only if
 * two different values can be decided.
 */
export interface Change {
  /** The change's identifier, which is part of the link to the problem. */
  readonly id: string;
  readonly title: string;
  /** The change as lines of pseudocode, each prefixed with a space, `-` or `+`. */
  readonly diff: readonly string[];
  /** The number of acceptors, if not three. */
  readonly size?: number;
  /** The id of the built-in bug that makes this change. That bug has a lesson. */
  readonly bugId?: string;
  /** A run that ends in two different decisions. A safe change has no such run. */
  readonly run?: readonly Step[];
  readonly why: string;
  readonly lesson: number;
}

/**
 * Returns a function that creates a prepare or accept step from a ballot and the receiving servers,
 * which are numbered from 1. Ballots 1, 2 and 3 belong to the proposers of the values Ann, Bob and
 * Cat.
 */
const send =
  (kind: 'prepare' | 'accept') =>
  (ballot: number, ...servers: number[]): Step & Request => ({
    kind,
    ballot,
    value: VALUE_NAMES[ballot - 1] ?? VALUE_NAMES[0],
    to: servers.map((server) => server - 1),
  });
const [prepare, accept] = [send('prepare'), send('accept')];
const RESTART_S2: Step = { kind: 'restart', to: [1] };
const RESTART_PROPOSER: Step = { kind: 'restart', to: [] };

const ON_PROMISES = ' if promise(n, n_a, v_a) from a majority:';
const ADOPT = '  if any v_a: v′ = v_a of the highest n_a';
const ELSE_OWN = '  else: v′ = v';
const SEND_ACCEPT = '  send accept(n, v′) to all';
const SEND_DECIDED = '   send decided(v′) to all';
const VOTE = '    n_p = n, n_a = n, v_a = v';
const ACCEPTED = '     reply accepted(n)';
const PROMISE = '    reply promise(n, n_a, v_a)';

export const CHANGES: readonly Change[] = [
  {
    id: 'own-value',
    title: 'The proposer always proposes its own value',
    diff: [ON_PROMISES, `-${ADOPT}`, `-${ELSE_OWN}`, '+  v′ = v', ` ${SEND_ACCEPT}`],
    bugId: 'keep-own-value',
    run: [prepare(1, 1, 2), accept(1, 1, 2), prepare(2, 2, 3), accept(2, 2, 3)],
    why: 'A reported vote may belong to a value that has already won. Adopting it is what protects that value.',
    lesson: 2,
  },
  {
    id: 'matching-promise',
    title: 'An acceptor accepts only the ballot that it promised',
    diff: [' on accept(n, v):', '-  if n ≥ n_p:', '+  if n = n_p:', ` ${VOTE}`, ACCEPTED],
    bugId: 'promise-needed-to-accept',
    why: 'The acceptor only rejects more often. To a proposer, that is no worse than a lost message, which Paxos tolerates. A ballot may fail where it could have succeeded.',
    lesson: 2,
  },
  {
    id: 'lower-prepare',
    title: 'An acceptor answers a lower prepare, but keeps its higher promise',
    diff: [
      ' on prepare(n):',
      '   if n > n_p:',
      '     n_p = n',
      `-${PROMISE}`,
      '-  else: reply reject(n, n_p)',
      '+  reply promise(n, n_a, v_a)',
    ],
    why: 'A promise for n must mean two things: this is my latest vote, and I will accept nothing below n. Both still hold, because n_p is at least n. The vote may be from a ballot above n, but a value that is safe in a higher ballot is safe in a lower one too. The proposer just learns later that it has lost.',
    lesson: 2,
  },
  {
    id: 'accept-anything',
    title: 'An acceptor accepts every ballot, even below its promise',
    diff: [
      ' on accept(n, v):',
      '-  if n ≥ n_p:',
      `-${VOTE}`,
      '-    reply accepted(n)',
      '+  n_p = max(n_p, n), n_a = n, v_a = v',
      '+  reply accepted(n)',
    ],
    bugId: 'no-promise-check',
    run: [prepare(1, 1, 2), prepare(2, 2, 3), accept(1, 1, 2), accept(2, 2, 3)],
    why: 'Ballot 2 relies on S2’s report that it has not voted. Only the promise keeps that report true.',
    lesson: 2,
  },
  {
    id: 'three-servers',
    title: 'Among three servers, phase 2 needs only one',
    diff: [
      ' if promise(n, n_a, v_a) from 2 of 3:',
      ` ${SEND_ACCEPT}`,
      '-if accepted(n) from 2 of 3:',
      '+if accepted(n) from 1 of 3:',
      SEND_DECIDED,
    ],
    bugId: 'small-vote-quorum',
    run: [prepare(1, 1, 2), accept(1, 1), prepare(2, 2, 3), accept(2, 2)],
    why: 'Two promises can miss the one server that voted: 2 + 1 is not more than 3.',
    lesson: 2,
  },
  {
    id: 'four-servers',
    title: 'Among four servers, phase 2 needs only two',
    diff: [
      ' if promise(n, n_a, v_a) from 3 of 4:',
      ` ${SEND_ACCEPT}`,
      '-if accepted(n) from 3 of 4:',
      '+if accepted(n) from 2 of 4:',
      SEND_DECIDED,
    ],
    size: 4,
    bugId: 'small-vote-quorum',
    why: 'Every phase 1 quorum must meet every phase 2 quorum, and it does: 3 + 2 is more than 4. Two phase 2 quorums need not meet. This is Flexible Paxos: smaller quorums in phase 2 need larger ones in phase 1.',
    lesson: 2,
  },
  {
    id: 'promise-in-memory',
    title: 'The promise is not saved to disk',
    diff: [
      ' before every reply:',
      '-  save n_p, n_a, v_a',
      '+  save n_a, v_a',
      ' after a restart:',
      '   load what was saved',
    ],
    bugId: 'amnesia-np',
    run: [prepare(1, 1, 2), prepare(2, 2, 3), RESTART_S2, accept(1, 1, 2), accept(2, 2, 3)],
    why: 'Ballot 2 still relies on S2’s promise after S2 has forgotten it.',
    lesson: 2,
  },
  {
    id: 'most-votes',
    title: 'Among five servers, the proposer adopts the most frequent value',
    diff: [ON_PROMISES, `-${ADOPT}`, '+  if any v_a: v′ = the most frequent v_a', ` ${ELSE_OWN}`],
    size: 5,
    bugId: 'most-votes-wins',
    run: [
      prepare(1, 1, 2, 3),
      accept(1, 1, 2),
      prepare(2, 3, 4, 5),
      accept(2, 3, 4, 5),
      prepare(3, 1, 2, 3),
      accept(3, 1, 2, 3),
    ],
    why: 'Two majorities may share a single server. Its vote can be outnumbered by older ones, but not outranked.',
    lesson: 3,
  },
  {
    id: 'server-first',
    title: 'Ballots are ordered by server first, then by round',
    diff: [
      ' a ballot n is (round, server)',
      '-compare the rounds, then the servers',
      '+compare the servers, then the rounds',
    ],
    why: 'Safety needs only unique ballots in an order that all servers agree on. But this can block progress: if the highest server gets promises from a majority and crashes, no other can ever exceed its ballot.',
    lesson: 4,
  },
  {
    id: 'count-replies',
    title: 'The proposer counts replies, not servers',
    diff: [
      ' on accepted(n) from s:',
      '-  voters.add(s), count = voters.size',
      '+  count = count + 1',
      '   if count is a majority:',
      `  ${SEND_DECIDED}`,
    ],
    bugId: 'count-replies',
    run: [prepare(1, 1, 2), accept(1, 1, 1), prepare(2, 2, 3), accept(2, 2, 3)],
    why: 'The network may duplicate a message, so two replies can be one vote.',
    lesson: 2,
  },
  {
    id: 'repeated-prepare',
    title: 'An acceptor promises the same ballot again',
    diff: [' on prepare(n):', '-  if n > n_p:', '+  if n ≥ n_p:', '     n_p = n', ` ${PROMISE}`],
    why: 'A ballot belongs to one proposer, which counts each acceptor once and proposes one value. A second promise is as true as the first, and helps if the first was lost.',
    lesson: 2,
  },
  {
    id: 'accept-keeps-promise',
    title: 'Accepting does not raise the promise',
    diff: [' on accept(n, v):', '   if n ≥ n_p:', `-${VOTE}`, '+    n_a = n, v_a = v', ACCEPTED],
    bugId: 'accept-keeps-np',
    run: [
      prepare(1, 1, 2),
      prepare(2, 1, 2),
      accept(2, 2, 3),
      accept(1, 3),
      prepare(3, 1, 3),
      accept(3, 1, 3),
    ],
    why: 'S3 never saw prepare(2). So a delayed accept from ballot 1 can overwrite its vote in ballot 2.',
    lesson: 3,
  },
  {
    id: 'votes-across-ballots',
    title: 'Votes for one value add up across ballots',
    diff: [
      ' voters = those that replied accepted(n)',
      '+  and those whose promise reported v′',
      ' if voters are a majority:',
      SEND_DECIDED,
    ],
    bugId: 'same-value-is-chosen',
    run: [
      prepare(1, 1, 2),
      accept(1, 1),
      prepare(2, 2, 3),
      accept(2, 3),
      prepare(3, 1, 2),
      accept(3, 2),
      prepare(4, 1, 3),
      accept(4, 1, 3),
    ],
    why: 'A majority holds Ann, but not in one ballot. Bob’s vote lies between the two, and outranks the older one.',
    lesson: 3,
  },
  {
    id: 'first-ballot',
    title: 'The lowest ballot skips phase 1',
    diff: [
      ' choose a ballot n that was never used',
      '+if n is the lowest ballot of all:',
      '+  send accept(n, v) to all',
      '+else:',
      '   send prepare(n) to all',
    ],
    why: 'Phase 1 asks about lower ballots and shuts them out. The lowest ballot has none, so any value is safe in it. It still belongs to one proposer, which uses it once.',
    lesson: 2,
  },
  {
    id: 'report-promise',
    title: 'A promise reports the vote under the last promised ballot',
    diff: [
      ' on prepare(n):',
      '   if n > n_p:',
      `-${PROMISE}`,
      '+    reply promise(n, n_p, v_a)',
      '     n_p = n',
    ],
    bugId: 'one-register',
    run: [
      prepare(1, 1, 2),
      accept(1, 1),
      prepare(2, 2, 3),
      accept(2, 2, 3),
      prepare(3, 1),
      prepare(4, 1, 2),
      accept(4, 1, 2),
    ],
    why: 'A mere prepare makes S1’s old vote look newer than the votes for Bob.',
    lesson: 3,
  },
  {
    id: 'reused-ballot',
    title: 'A restarted proposer reuses its ballot',
    diff: [
      ' choose a ballot n above the last one',
      '-save n',
      ' send prepare(n) to all',
      ' after a restart:',
      '-  load the last ballot',
      '+  start from the first ballot again',
    ],
    bugId: 'ballot-reused',
    run: [
      prepare(1, 1, 2),
      accept(1, 1, 2),
      RESTART_PROPOSER,
      { ...prepare(2, 3), copies: [1] },
      accept(2, 2, 3),
    ],
    why: 'Only its ballot ties a promise to a prepare. S2’s old promise passes for a new one and hides its vote for Ann, so one ballot gets two values.',
    lesson: 4,
  },
];
