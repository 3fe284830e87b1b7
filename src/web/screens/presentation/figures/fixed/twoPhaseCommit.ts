import { buildCluster, type FixedCard } from './buildModels.ts';

/**
 * A value in the two-phase commit figures. The values have the same colours as in the lesson's
 * runs.
 */
const COMMIT = { text: 'commit', styleIndex: 0 };
const ABORT = { text: 'abort', styleIndex: 1 };

const NEEDS_ALL = { words: ['needs a yes', 'from all 3'], tone: 'phase-1' } as const;

export const VETO = buildCluster(
  [
    {
      tag: 'coordinator',
      rows: [NEEDS_ALL, { name: '✓ decided', words: [ABORT], tone: 'decided' }],
    },
    { rows: [{ words: ['can commit'] }, { words: ['voted yes'] }] },
    { rows: [{ words: ['cannot commit'] }, { words: ['voted no'] }] },
  ],
  [
    { from: 2, to: 1, category: 'promise', words: ['yes'], hasArrived: true },
    { from: 3, to: 1, category: 'reject', words: ['no'], hasArrived: true },
    { from: 1, to: 2, category: 'decided', words: [ABORT] },
    { from: 1, to: 3, category: 'decided', words: [ABORT] },
  ],
);

const VOTED = { words: ['voted yes,', 'data locked'] };

export const YES_VOTES = buildCluster(
  [{ tag: 'coordinator', rows: [VOTED, NEEDS_ALL] }, { rows: [VOTED] }, { rows: [VOTED] }],
  [2, 3].map((from) => ({ from, to: 1, category: 'promise', words: ['yes'] })),
);

const WAITING: FixedCard = { tag: 'blocked', rows: [VOTED, { words: [COMMIT, 'or', ABORT, '?'] }] };

export const BLOCKED = buildCluster(
  [
    { isCrashed: true, rows: [{ name: '✓ decided', words: [COMMIT], tone: 'decided' }] },
    WAITING,
    WAITING,
  ],
  [2, 3].map((to) => ({ from: 1, to, category: 'decided', words: [COMMIT], isDropped: true })),
);
