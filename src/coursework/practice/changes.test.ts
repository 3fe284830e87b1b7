import { existsSync } from 'node:fs';
import { range } from 'd3-array';
import { describe, expect, test } from 'vitest';
import type { AcceptorRegisters } from '#protocols/basic/acceptorRules';
import { BASIC_BUGS } from '#protocols/basic/bugs/index';
import { createProposerContext } from '#protocols/basic/proposerActions';
import { BASIC_RULES, type BasicRules } from '#protocols/basic/rules';
import type { Ballot } from '#protocols/shared/ballot';
import { applyBugs } from '#protocols/shared/bug';
import type { Vote } from '#protocols/shared/vote';
import { playChange } from './changeRun.ts';
import { CHANGES } from './changes.ts';
import { type Frame, play } from './machines.ts';
import { narrate } from './narration.ts';
import { getSubsets } from './table.ts';

const decisions = (frames: Frame[]): Set<string> =>
  new Set(frames.flatMap(({ isDecided, proposal }) => (isDecided && proposal) || []));

test('there are at least twelve changes, four of them safe', () => {
  expect(new Set(CHANGES.map(({ id }) => id)).size).toBeGreaterThanOrEqual(12);
  expect(CHANGES.filter(({ run }) => !run).length).toBeGreaterThanOrEqual(4);
});

test.each(CHANGES.filter(({ run }) => run))(
  '$id decides two values, and the same steps without it do not',
  ({ size = 3, run = [], bugId }) => {
    const frames = play(size, run, bugId);
    expect(decisions(frames).size).toBe(2);
    expect(decisions(frames.slice(0, -1)).size).toBe(1);
    // The narration has no words for a rejection.
    expect(frames.flatMap(({ replies }) => replies.map(({ kind }) => kind))).not.toContain(
      'reject',
    );
    expect(decisions(play(size, run)).size).toBeLessThan(2);
    expect(existsSync(`public/scenarios/bugs/${bugId}.json`)).toBe(true);
  },
);

test('a restarted proposer sends its ballot again only with the change, in a row of its own', () => {
  const change = CHANGES.find(({ id }) => id === 'reused-ballot');
  const getLastBallots = (frames: Frame[]): number[] =>
    frames.at(-2).replies.map(({ ballot }) => ballot);
  expect(getLastBallots(play(3, change.run, change.bugId))).toEqual([1, 1]);
  expect(getLastBallots(play(3, change.run))).toEqual([2, 1]);

  const { frames, formatBallot } = playChange(change);
  const titles = narrate(frames, formatBallot).map(({ title }) => title);
  expect(titles).toEqual(['Ballot 1', 'Crash', 'Ballot 1 again']);
  const votes = frames
    .at(-1)
    .acceptors.map(({ vote }) => `${vote.value} ${formatBallot(vote.ballot)}`);
  expect(votes).toEqual(['Ann 1', 'Bob 1 again', 'Bob 1 again']);
});

test.each(CHANGES.filter(({ id }) => id !== 'reused-ballot'))(
  '$id is shown as it ran',
  (change) => {
    const { frames, formatBallot } = playChange(change);
    expect(frames).toEqual(play(change.size ?? 3, change.run ?? [], change.bugId));
    expect([1, 2, 3, 4].map(formatBallot)).toEqual(['1', '2', '3', '4']);
  },
);

interface Variant {
  readonly acceptor?: Partial<BasicRules['acceptor']>;
  readonly proposer?: Partial<BasicRules['proposer']>;
  readonly keepsHigherPromise?: boolean;
  /** The index of a ballot that has no phase 1. */
  readonly skipsPhase1?: number;
}

const BALLOTS: Ballot[] = [
  { round: 1, server: 1 },
  { round: 1, server: 2 },
  { round: 2, server: 1 },
];
const indexOf = (ballot?: Ballot | null): number => (ballot ? BALLOTS.indexOf(ballot) : -1);
const serverFirst = (ballot?: Ballot | null): number =>
  ballot ? ballot.server * 10 + ballot.round : 0;

/** The safe changes that have no bug switch. */
const VARIANTS: Record<string, Variant> = {
  'lower-prepare': { acceptor: { mayPromise: () => true }, keepsHigherPromise: true },
  'repeated-prepare': { acceptor: { mayPromise: BASIC_RULES.acceptor.mayAccept } },
  'first-ballot': { skipsPhase1: 0 },
  'server-first': {
    acceptor: {
      mayPromise: ({ promised }, { ballot }) => serverFirst(ballot) > serverFirst(promised),
      mayAccept: ({ promised }, { ballot }) => serverFirst(ballot) >= serverFirst(promised),
    },
    proposer: {
      voteToAdopt: (promises) =>
        promises
          .map(({ vote }) => vote)
          .sort((a, b) => serverFirst(b?.ballot) - serverFirst(a?.ballot))[0],
    },
  },
};

interface State {
  readonly acceptors: readonly AcceptorRegisters[];
  /** By ballot. */
  readonly rounds: readonly {
    readonly proposal: Vote | null;
    /** By acceptor: the vote in its last promise, if it has sent one. */
    readonly reports: readonly (Vote | null | undefined)[];
    /** A bit for each acceptor. */
    readonly voters: number;
  }[];
}

/** Delivers the messages of some ballots in every order, with any losses and repeated requests. */
function canDisagree(
  size: number,
  ballots: number,
  bugId: string | undefined,
  variant: Variant = {},
): boolean {
  const rules = applyBugs(
    BASIC_RULES,
    BASIC_BUGS.filter(({ id }) => id === bugId),
  );
  const acceptor = { ...rules.acceptor, ...variant.acceptor };
  const proposer = { ...rules.proposer, ...variant.proposer };
  const context = createProposerContext(1, range(size), 1);
  const sets = getSubsets(range(size));
  const quorums = sets.filter(({ length }) => length >= proposer.promisesNeeded(context));
  const silent = range(size).map(() => undefined);
  const put = <T>(list: readonly T[], at: number, item: T): T[] =>
    list.map((old, i) => (i === at ? item : old));
  const seen = new Map<string, State>();
  function add(state: State): void {
    const acceptors = state.acceptors.map((it) => [indexOf(it.promised), indexOf(it.vote?.ballot)]);
    const rounds = state.rounds.map((it) => [
      it.proposal?.value,
      it.voters,
      it.reports.map((vote) => (vote ? indexOf(vote.ballot) : `${vote === null}`[0])),
    ]);
    const key = `${acceptors} ${rounds}`;
    if (!seen.has(key)) seen.set(key, state);
  }
  add({
    acceptors: range(size).map(() => ({ promised: null, vote: null })),
    rounds: range(ballots).map(() => ({ proposal: null, reports: silent, voters: 0 })),
  });
  for (const { acceptors, rounds } of seen.values()) {
    const decided = rounds.filter(
      ({ voters }) => sets[voters].length >= proposer.votesNeeded(context),
    );
    if (new Set(decided.map(({ proposal }) => proposal?.value)).size > 1) return true;
    rounds.forEach((round, n) => {
      const [ballot, { proposal, reports, voters }] = [BALLOTS[n], round];
      const next = (change: Partial<typeof round>, after = acceptors): void =>
        add({ acceptors: after, rounds: put(rounds, n, { ...round, ...change }) });
      acceptors.forEach((registers, a) => {
        if (acceptor.mayPromise(registers, { ballot })) {
          const keeps = variant.keepsHigherPromise && indexOf(registers.promised) > n;
          const after = keeps ? acceptors : put(acceptors, a, { ...registers, promised: ballot });
          next(
            proposal ? {} : { reports: put(reports, a, acceptor.voteReported(registers)) },
            after,
          );
        }
        if (proposal && acceptor.mayAccept(registers, { ballot }))
          next(
            { voters: voters | (1 << a) },
            put(acceptors, a, acceptor.registersAfterAccept(registers, proposal)),
          );
      });
      for (const quorum of proposal ? [] : variant.skipsPhase1 === n ? [[]] : quorums) {
        if (quorum.some((from) => reports[from] === undefined)) continue;
        const adopted = proposer.voteToAdopt(
          quorum.map((from) => ({ from, vote: reports[from] ?? null })),
        );
        next({ proposal: { ballot, value: adopted?.value ?? `own ${n}` }, reports: silent });
      }
    });
  }
  return false;
}

describe('a bounded search', () => {
  const safe = CHANGES.filter(({ run }) => !run);

  test.each(safe)('finds no disagreement in two ballots with $id', ({ id, size = 3, bugId }) => {
    expect(bugId ?? VARIANTS[id]).toBeDefined();
    expect(canDisagree(size, 2, bugId, VARIANTS[id])).toBe(false);
  });

  test.for(safe)(
    'finds none in three ballots with $id',
    { tags: ['slow'] },
    ({ id, size = 3, bugId }) => {
      expect(canDisagree(size, 3, bugId, VARIANTS[id])).toBe(false);
    },
  );

  test('finds one in the unsafe neighbours of the safe changes', { tags: ['slow'] }, () => {
    expect(canDisagree(3, 2, 'small-vote-quorum')).toBe(true);
    expect(canDisagree(3, 2, 'no-promise-check')).toBe(true);
    expect(canDisagree(3, 2, undefined, { acceptor: { mayPromise: () => true } })).toBe(true);
    expect(canDisagree(3, 2, undefined, { skipsPhase1: 1 })).toBe(true);
  });
});
