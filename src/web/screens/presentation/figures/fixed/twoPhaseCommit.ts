import { buildCluster, buildTimeline, type FixedCard } from './buildModels';

/** In the colours of the lesson's runs. */
const COMMIT = { text: 'commit', styleIndex: 0 };
const ABORT = { text: 'abort', styleIndex: 1 };

export const VETO = buildTimeline(
  [
    { from: 1, to: 2, steps: [0, 1], category: 'prepare', words: ['can you'], detail: ['commit?'] },
    { from: 1, to: 3, steps: [0, 2], category: 'prepare', words: ['can you'], detail: ['commit?'] },
    { from: 2, to: 1, steps: [1, 3], category: 'promise', words: ['yes'] },
    { from: 3, to: 1, steps: [2, 4], category: 'reject', words: ['no'] },
    { from: 1, to: 2, steps: [4, 5], category: 'decided', words: [ABORT] },
    { from: 1, to: 3, steps: [4, 6], category: 'decided', words: [ABORT] },
  ],
  [
    { lane: 1, step: 0, words: ['coordinator'], tone: 'strong' },
    { lane: 1, step: 4, words: ['decides', ABORT], tone: 'decided' },
    { lane: 2, step: 5, words: ['aborts'] },
    { lane: 3, step: 6, words: ['aborts'] },
  ],
);

const VOTED = { words: ['voted yes,', 'data locked'] };

export const YES_VOTES = buildCluster(
  [
    {
      tag: 'coordinator',
      rows: [VOTED, { words: ['needs a yes', 'from all 3'], tone: 'phase-1' }],
    },
    { rows: [VOTED] },
    { rows: [VOTED] },
  ],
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
