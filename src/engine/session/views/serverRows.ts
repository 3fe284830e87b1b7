import type { ServerView } from '#protocols/shared/viewModels';
import type { BranchRecords } from '../../history/branchRecords.ts';
import type { Snapshot } from '../../scenario/run.ts';
import { getServerView } from '../../snapshot/serverView.ts';
import type { Subject } from './subject.ts';
export type ServerVariable = 'promised' | 'accepted' | 'decided';
export const SERVER_VARIABLES: readonly ServerVariable[] = ['promised', 'accepted', 'decided'];

export interface ServerRow extends ServerView {
  /** The variables that the subject's events have changed. */
  readonly changed: readonly ServerVariable[];
}

/** Every server's variables in the subject's slot. A crashed server's are those on its disk. */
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
