import type { ClusterModel } from '../../../../diagrams/cluster/types.ts';
import { buildCluster, buildQuorum, type FixedCard } from './buildModels.ts';

/**
 * A value in the figure. The values have the same colours as in the run that the lesson shows
 * before this figure.
 */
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

/**
 * A figure of four servers, one of which lies by voting for two values. The second value still gets
 * no quorum, because it also needs an honest server from the first quorum.
 */
export const BYZANTINE_QUORUMS: ClusterModel = {
  ...buildCluster(CARDS, []),
  quorums: [
    buildQuorum([1, 2, 4], APPLE, 'has 3 votes: chosen'),
    buildQuorum([2, 3, 4], BANANA, 'has only 2 votes'),
  ],
};
