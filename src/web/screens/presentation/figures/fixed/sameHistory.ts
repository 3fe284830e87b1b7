import { buildLog, buildTimeline, EMPTY, emphasize } from './buildModels.ts';
import { entry, vote, W, X, Y } from './raft.ts';

/** The Multi-Paxos log at the end of the scenario `course/14-one-history`. */
export const HISTORY_IN_PAXOS = buildLog({
  slotTerm: 'slot',
  rows: [
    { cells: [W, X, Y].map(vote) },
    { cells: [vote(W), { ...EMPTY, status: 'gap' }, emphasize(vote(Y))] },
    { cells: [] },
  ],
});

const LEADER_ENTRIES = [W, X, Y].map((value) => entry(value, 1));

/**
 * The log that Raft would have if it lost the same messages as in `HISTORY_IN_PAXOS`. S2 refuses
 * the entry that would follow a gap.
 */
export const HISTORY_IN_RAFT = buildLog({
  slotTerm: 'index',
  rows: [
    { cells: LEADER_ENTRIES },
    { cells: [entry(W, 1), EMPTY, emphasize({ ...EMPTY, status: 'refuses Y' })] },
    { cells: [] },
  ],
});

/**
 * A timeline of the election in the scenario `course/14-lagging-candidate`, as it would go under
 * Raft's rules.
 */
export const SAME_ELECTION = buildTimeline(
  [
    { from: 3, to: 2, steps: [1, 2], category: 'prepare', words: ['vote'], detail: ['for me?'] },
    { from: 2, to: 3, steps: [2, 3], category: 'reject', words: ['no:', 'I have', W] },
  ],
  [{ lane: 1, step: 0, words: ['crashed'], tone: 'fault', isCrash: true }],
);

export const SAME_ELECTION_LOG = buildLog({
  slotTerm: 'index',
  isBesideTimeline: true,
  chosen: { heading: 'committed', values: [W] },
  rows: [
    { cells: LEADER_ENTRIES, isCrashed: true },
    { cells: [emphasize(entry(W, 1))] },
    { cells: [emphasize(EMPTY)] },
  ],
});
