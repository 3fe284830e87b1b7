import type { ClusterModel } from '../../../../diagrams/cluster/types.ts';
import { buildCluster, buildQuorum, type FixedCard } from './buildModels.ts';

/** In the colours of the run before it. */
const APPLE = { text: 'apple', styleIndex: 0 };
const BANANA = { text: 'banana', styleIndex: 1 };

const CARDS: readonly FixedCard[] = [
  { rows: [{ name: 'votes for', words: [APPLE] }] },
  {
    tag: 'lies',
    rows: [
      { name: 'votes for', words: [APPLE] },
      { name: 'and for', words: [BANANA] },
    ],
  },
  { rows: [{ name: 'votes for', words: [BANANA] }] },
  {
    tag: 'honest',
    rows: [
      { name: 'votes for', words: [APPLE] },
      { name: 'refuses', words: ['banana'] },
    ],
  },
];

/** The liar votes twice, but the second quorum also needs an honest server of the first. */
export const BYZANTINE_QUORUMS: ClusterModel = {
  ...buildCluster(CARDS, []),
  quorums: [
    buildQuorum([1, 2, 4], APPLE, 'has 3 votes: chosen'),
    buildQuorum([2, 3, 4], BANANA, 'has only 2 votes'),
  ],
};
