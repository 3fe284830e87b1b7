import { range } from 'd3-array';
import { type Frame, play, type Reply, type Step } from './machines.ts';

// The tables of lesson 3, in which the student leads the next ballot. Acceptors count from 0.

export const PROOF_SIZE = 5;
export const WANTED_VALUE = 'Bob';

export interface ProofTable {
  readonly history: readonly Step[];
  /** The ballot that the student leads. */
  readonly ballot: number;
  /**
   * The example majorities that the *Next* button tries one by one, before it reveals all
   * majorities.
   */
  readonly examples: readonly (readonly number[])[];
}

const runBallot = (ballot: number, value: string, asked: number[], voters: number[]): Step[] => [
  { kind: 'prepare', ballot, value, to: asked },
  { kind: 'accept', ballot, value, to: voters },
];

const FIRST = runBallot(1, WANTED_VALUE, [2, 3, 4], [3, 4]);

export const CHOSEN_TABLE: ProofTable = {
  history: [...FIRST, ...runBallot(2, 'Ann', [0, 1, 2], [0, 1, 2])],
  ballot: 3,
  examples: [
    [0, 1, 3],
    [2, 3, 4],
  ],
};

export const INDUCTION_TABLE: ProofTable = {
  history: [...CHOSEN_TABLE.history, ...runBallot(3, WANTED_VALUE, [2, 3, 4], [2, 3])],
  ballot: 4,
  examples: [
    [0, 1, 4],
    [2, 3, 4],
  ],
};

/**
 * The history of `INDUCTION_TABLE` followed by one more ballot, whose leader also wanted a value
 * other than the chosen one.
 */
export const ARGUMENT_HISTORY: readonly Step[] = [
  ...INDUCTION_TABLE.history,
  ...runBallot(4, WANTED_VALUE, [1, 3, 4], [1, 3]),
];

export const NOT_CHOSEN_TABLE: ProofTable = {
  history: [...FIRST, ...runBallot(2, 'Ann', [0, 1, 2], [0, 1])],
  ballot: 3,
  examples: [
    [1, 3, 4],
    [2, 3, 4],
  ],
};

export const MAJORITIES: readonly (readonly number[])[] = range(PROOF_SIZE).flatMap((a) =>
  range(PROOF_SIZE).flatMap((b) =>
    range(PROOF_SIZE).flatMap((c) => (a < b && b < c ? [[a, b, c]] : [])),
  ),
);

export interface ProofBallot {
  readonly ballot: number;
  readonly value: string;
  readonly voters: readonly number[];
  readonly isChosen: boolean;
}

export const listBallots = ({ history }: Pick<ProofTable, 'history'>): readonly ProofBallot[] =>
  play(PROOF_SIZE, history).flatMap(({ step, replies, proposal, isDecided }) => {
    if (step.kind !== 'accept' || proposal === null) return [];
    const voters = replies.filter(({ kind }) => kind === 'accepted').map(({ from }) => from);
    return { ballot: step.ballot, value: proposal, voters, isChosen: isDecided };
  });

export interface ProofAttempt {
  readonly promises: readonly Reply[];
  /** The value that the ballot proposes, or null if it has no majority of promises. */
  readonly proposal: string | null;
}

/**
 * Sends the student's prepare to these acceptors. Returns what the real state machines answer, and
 * what the proposer then proposes.
 */
export function askAcceptors({ history, ballot }: ProofTable, to: readonly number[]): ProofAttempt {
  const prepare: Step = { kind: 'prepare', ballot, value: WANTED_VALUE, to: to.toSorted() };
  const { replies, proposal } = play(PROOF_SIZE, [...history, prepare]).at(-1) as Frame;
  return { promises: replies, proposal };
}
