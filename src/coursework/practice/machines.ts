import { range } from 'd3-array';
import { acceptorFromRegisters, acceptorRole, createAcceptorRole } from '#protocols/basic/acceptor';
import type { AcceptorRegisters } from '#protocols/basic/acceptorRules';
import { BASIC_BUGS } from '#protocols/basic/bugs/index';
import type { AcceptorReply } from '#protocols/basic/peerRules';
import {
  createIdleProposer,
  createProposerRole,
  type ProposerState,
  proposerRole,
} from '#protocols/basic/proposer';
import { BASIC_RULES } from '#protocols/basic/rules';
import type { Ballot } from '#protocols/shared/ballot';
import { applyBugs } from '#protocols/shared/bug';
import type { Vote } from '#protocols/shared/vote';
import type { Round } from './solver.ts';
import type { TableVote } from './table.ts';

// Basic Paxos's state machines, with whole-number ballots and proposers that are not acceptors.

export interface Acceptor {
  /** The highest ballot that the acceptor has promised, or 0 before its first promise. */
  readonly promised: number;
  readonly vote: TableVote | null;
}

/**
 * A prepare or accept request. In a prepare, `value` is the value that the proposer would like to
 * propose.
 */
export interface Request extends TableVote {
  readonly kind: 'prepare' | 'accept';
}

export interface Reply {
  readonly kind: AcceptorReply['kind'];
  readonly from: number;
  readonly ballot: number;
  /** The vote that a promise reports. */
  readonly vote: TableVote | null;
}

/**
 * One step of a practice run. Either a request reaches the acceptors in `to` and their replies come
 * back, or those acceptors crash and restart. A restart with an empty `to` restarts the proposer.
 */
export type Step = { readonly to: readonly number[] } & (
  | (Request & {
      /** The acceptors whose first promise in the run also arrives, as a late duplicate. */
      readonly copies?: readonly number[];
    })
  | { readonly kind: 'restart'; readonly ballot?: never }
);

/** A step of a practice run, with its replies and the resulting state. */
export interface Frame {
  readonly step: Step;
  readonly replies: readonly Reply[];
  /** What the step's ballot proposes; null until it has enough promises. */
  readonly proposal: string | null;
  readonly isDecided: boolean;
  readonly acceptors: readonly Acceptor[];
}

const PROPOSER = 1;
const toBallot = (round: number): Ballot => ({ round, server: PROPOSER });
const toVote = (vote: TableVote | null): Vote | null =>
  vote && { ballot: toBallot(vote.ballot), value: vote.value };
const fromVote = (vote: Vote | null): TableVote | null =>
  vote && { ballot: vote.ballot.round, value: vote.value };
const toRegisters = ({ promised, vote }: Acceptor): AcceptorRegisters => ({
  promised: promised > 0 ? toBallot(promised) : null,
  vote: toVote(vote),
});
const fromRegisters = ({ promised, vote }: AcceptorRegisters): Acceptor => ({
  promised: promised?.round ?? 0,
  vote: fromVote(vote),
});

export function stepAcceptor(
  acceptor: Acceptor,
  { kind, ballot, value }: Request,
  role = acceptorRole,
): { readonly after: Acceptor; readonly reply: Omit<Reply, 'from'> } {
  const type = kind === 'prepare' ? 'PREPARE' : 'ACCEPT';
  const event = { type, from: PROPOSER, ballot: toBallot(ballot), value } as const;
  const { state, effects } = role.step(acceptorFromRegisters(toRegisters(acceptor)), event);
  const sent = effects.find((effect) => effect.type === 'send')?.message as AcceptorReply;
  const vote = sent.kind === 'promise' ? fromVote(sent.vote) : null;
  return { after: fromRegisters(state.context), reply: { kind: sent.kind, ballot, vote } };
}

function startProposer(size: number, own: TableVote, role = proposerRole): ProposerState {
  const event = { type: 'PROPOSE', value: own.value, seen: toBallot(own.ballot - 1) } as const;
  return role.step(createIdleProposer(PROPOSER, range(size), 1), event).state;
}

/**
 * Delivers the replies to a proposer, and returns its new state. Rejections are dropped, since they
 * only make a proposer give up.
 */
const receive = (
  proposer: ProposerState,
  replies: readonly Reply[],
  role = proposerRole,
): ProposerState =>
  replies.reduce((state, { kind, from, ballot, vote }) => {
    if (kind === 'reject') return state;
    const type = kind === 'promise' ? 'PROMISE' : 'ACCEPTED';
    return role.step(state, { type, from, ballot: toBallot(ballot), vote: toVote(vote) }).state;
  }, proposer);

/** What a proposer with this ballot and own value proposes; null if it is still waiting. */
export const getProposal = (
  size: number,
  own: TableVote,
  promises: readonly Reply[],
): string | null => receive(startProposer(size, own), promises).context.value;

/**
 * Plays the steps on the real state machines, and returns the outcome of each step. Each ballot
 * gets a fresh proposer, which has the previous ballot on its disk.
 * @param bugId a bug of basic Paxos to enable. It may make a proposer send a different ballot than
 *   its step names.
 */
export function play(size: number, steps: readonly Step[], bugId?: string): Frame[] {
  const bugs = BASIC_BUGS.filter(({ id }) => id === bugId);
  const rules = applyBugs(BASIC_RULES, bugs);
  const accepting = bugId ? createAcceptorRole(rules.acceptor) : acceptorRole;
  const proposing = bugId ? createProposerRole(rules.proposer) : proposerRole;
  const acceptors: Acceptor[] = range(size).map(() => ({ promised: 0, vote: null }));
  const proposers = new Map<number, ProposerState>();
  const sent: Reply[] = [];
  return steps.map((step) => {
    if (step.kind === 'restart') {
      for (const to of step.to) {
        const saved = rules.library.durableRegisters(toRegisters(acceptors[to] as Acceptor));
        acceptors[to] = fromRegisters(saved);
      }
      return { step, replies: [], proposal: null, isDecided: false, acceptors: [...acceptors] };
    }
    const before = proposers.get(step.ballot) ?? startProposer(size, step, proposing);
    const value = step.kind === 'accept' ? before.context.value : step.value;
    const ballot = before.context.ballot?.round ?? step.ballot;
    const copies = (step.copies ?? []).flatMap(
      (from) => sent.find((it) => it.kind === 'promise' && it.from === from) ?? [],
    );
    // Without enough promises, no accept is sent.
    const replies = (value === null ? [] : step.to).map((from) => {
      const request = { ...step, ballot, value: value as string };
      const { after, reply } = stepAcceptor(acceptors[from] as Acceptor, request, accepting);
      acceptors[from] = after;
      return { ...reply, from };
    });
    sent.push(...replies);
    replies.push(...copies);
    const proposer = receive(before, replies, proposing);
    proposers.set(step.ballot, proposer);
    const isDecided = proposer.value === 'decided';
    const proposal = proposer.context.value;
    return { step, replies, proposal, isDecided, acceptors: [...acceptors] };
  });
}

export const playHistory = (size: number, history: readonly Round[]): Frame[] =>
  play(
    size,
    history.flatMap(({ ballot, value, promisers, voters }): Step[] => [
      { kind: 'prepare', ballot, value, to: promisers },
      { kind: 'accept', ballot, value, to: voters },
    ]),
  );

/** Each acceptor's latest vote after these frames. */
export const getLatestVotes = (size: number, frames: readonly Frame[]): (TableVote | null)[] =>
  range(size).map((acceptor) => frames.at(-1)?.acceptors[acceptor]?.vote ?? null);
