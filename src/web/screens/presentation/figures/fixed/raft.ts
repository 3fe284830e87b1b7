import type { LogValue } from '../../../../diagrams/log/types.ts';
import { buildLog, buildTimeline, EMPTY, emphasize, type FixedCell } from './buildModels.ts';

export const W = { text: 'W', styleIndex: 0 };
export const X = { text: 'X', styleIndex: 1 };
export const Y = { text: 'Y', styleIndex: 2 };
const Z = { text: 'Z', styleIndex: 3 };

export const vote = (value: LogValue): FixedCell => ({
  kind: 'accepted',
  value,
  status: 'ballot 1.S1',
});

/** The Multi-Paxos log from the scenario `course/14-any-server-leads`, just before S1 crashes. */
export const PAXOS_LOG = buildLog({
  slotTerm: 'slot',
  rows: [
    { cells: [W, X, Y].map(vote) },
    { cells: [vote(W), emphasize({ ...EMPTY, status: 'gap' }), vote(Y)] },
    { cells: [vote(W)] },
  ],
});

export const entry = (value: LogValue, term: number): FixedCell => ({
  kind: 'accepted',
  value,
  status: `term ${term}`,
});

// S1 led term 1 and replicated only W. S3 then elected S2 in term 2, and S2 committed Z.
export const RAFT_LOG = buildLog({
  slotTerm: 'index',
  rows: [
    { cells: [entry(W, 1), entry(X, 1), entry(Y, 1)] },
    { cells: [entry(W, 1), entry(Z, 2)] },
    { cells: [entry(W, 1), entry(Z, 2)] },
  ],
});

export const RAFT_ELECTION = buildTimeline(
  [
    {
      from: 1,
      to: 3,
      steps: [1, 2],
      category: 'prepare',
      words: ['vote for me?'],
      detail: ['last term 1'],
    },
    {
      from: 3,
      to: 1,
      steps: [2, 3],
      category: 'reject',
      words: ['no: my last'],
      detail: ['term is 2'],
    },
  ],
  [{ lane: 2, step: 0, words: ['crashed'], tone: 'fault', isCrash: true }],
);

export const RAFT_ELECTION_LOG = buildLog({
  slotTerm: 'index',
  isBesideTimeline: true,
  chosen: { heading: 'committed', values: [W, Z] },
  rows: [
    { cells: [entry(W, 1), entry(X, 1), emphasize(entry(Y, 1))] },
    { cells: [entry(W, 1), entry(Z, 2)], isCrashed: true },
    { cells: [entry(W, 1), emphasize(entry(Z, 2))] },
  ],
});
