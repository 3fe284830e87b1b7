import type { ServerView } from '#protocols/shared/viewModels';
import type { BranchRecords } from '../../history/branchRecords.ts';
import type { Snapshot } from '../../scenario/run.ts';
import { getServerView } from '../../snapshot/serverView.ts';
import type { Subject } from './subject.ts';
export type ServerVariable = 'promised' | 'accepted' | 'decided';
export const SERVER_VARIABLES: readonly ServerVariable[] = ['promised', 'accepted', 'decided'];

export interface ServerRow extends ServerView {
  /** The variables that were changed by the events that the caption covers. */
  readonly changed: readonly ServerVariable[];
}

/**
 * Returns every server's promised, accepted and decided values in the inspected slot. For a crashed
 * server, they are read from its disk.
 */
export function getServerRows(
  snapshot: Snapshot,
  { seq, firstEvent }: Subject,
  records: BranchRecords,
): readonly ServerRow[] {
  const earlier = records.snapshotAt(firstEvent - 1) ?? snapshot;
  return snapshot.world.nodes.map(({ address }) => {
    const now = getServerView(snapshot, address, seq);
    const before = getServerView(earlier, address, seq);
    const hasChanged = (name: ServerVariable): boolean =>
      JSON.stringify(now[name]) !== JSON.stringify(before[name]);
    return { ...now, changed: SERVER_VARIABLES.filter(hasChanged) };
  });
}
