import { getLeaderLogMarkers } from '../../../paxos/leaderPresenter';
import type { LogPresenter } from '../../../paxos/presenter';
import { describeProgress, NO_PROGRESS_HEARD } from '../../../paxos/presenterHelpers';
import type { LogLegendItem } from '../../../paxos/viewModels';
import type { PmmcTypes } from './types';

const RECONFIGURATION_ITEMS: readonly LogLegendItem[] = [
  {
    state: 'window',
    word: 'window',
    glyph: '',
    title:
      'The bracket over the cells: the slots in which this server may propose. It moves on with what is applied.',
  },
  {
    state: 'change',
    word: 'others vote',
    glyph: '',
    title: 'The double line: a reconfiguration takes effect here, a window after its own slot.',
  },
];

export const log: LogPresenter<PmmcTypes> = {
  getMarkers: getLeaderLogMarkers,
  describeGarbageCollection({ state }, { improvements }) {
    if (!state) return NO_PROGRESS_HEARD;
    const { replicas, progress, acceptor, leader } = state;
    const applied = progress.map((slotOut) => slotOut - 1);
    const cleared = Math.max(acceptor?.context.cleared ?? 0, leader?.context.cleared ?? 0);
    const view = describeProgress(replicas, applied, 1, cleared);
    // Replicas also report progress in order to catch up, but they never garbage-collect.
    const collects = improvements.includes('clearing') && (acceptor || leader);
    return collects ? view : { ...view, blockers: [] };
  },
  describeForgotten: ({ applied }) =>
    `Below the first non-cleared slot: enough replicas have ${applied} it.`,
  extraLegendItems: RECONFIGURATION_ITEMS,
};
