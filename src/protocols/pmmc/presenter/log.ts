import { getAt } from '#lib/intMap';
import { getLeaderLogMarkers } from '../../shared/leaderPresenter.ts';
import type { LogPresenter } from '../../shared/presenter.ts';
import { describeProgress, NO_PROGRESS_HEARD } from '../../shared/presenterHelpers.ts';
import { countNeededReplicas } from '../garbageCollection.ts';
import type { PmmcTypes } from './types.ts';

/**
 * The texts for the log diagram's marker at the first slot that is not garbage-collected. In PMMC a
 * replica keeps its decisions, so the marker is only about the acceptor's votes.
 */
const FIRST_VOTE = {
  label: 'Votes from',
  briefLabel: 'From',
  clause: 'it keeps its votes from slot',
  title: 'Votes from: this acceptor has cleared its votes in every earlier slot',
};

export const logPresenter: LogPresenter<PmmcTypes> = {
  getMarkers: (labels) =>
    getLeaderLogMarkers(labels).map((marker) =>
      marker.of === 'firstKept' ? { ...marker, ...FIRST_VOTE } : marker,
    ),
  describeGarbageCollection({ state }, { improvements, roles }) {
    if (!state) return NO_PROGRESS_HEARD;
    const { replicas, progress, acceptor, leader } = state;
    const applied = progress.map((slotOut) => slotOut - 1);
    const cleared = Math.max(acceptor?.context.cleared ?? 0, leader?.context.cleared ?? 0);
    const view = describeProgress(replicas, applied, 1, cleared);
    // Replicas also report progress in order to catch up, but they never garbage-collect.
    const collects = improvements.includes('clearing') && (acceptor || leader);
    const neededCount = countNeededReplicas(
      replicas.length,
      (roles.acceptors ?? state.servers).length,
    );
    return collects ? { ...view, neededCount } : { ...view, blockers: [] };
  },
  keepsEverything: ({ improvements }) => !improvements.includes('clearing'),
  getOwnProposal: ({ replica }, slot) =>
    replica ? getAt(replica.context.proposals, slot) : undefined,
  getQueuedValues: ({ replica }) => replica?.context.requests ?? [],
};
