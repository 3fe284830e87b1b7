import type { VocabularyName } from '../../../../paxos/vocabulary';
import type { BranchRecords } from '../../../../run/history/branchRecords';
import type { RunTrace } from '../../../../run/history/runTrace';
import type { Scenario } from '../../../../scenario/format';
import type { Snapshot } from '../../../../scenario/run';

/** One branch of a run, up to a cursor. */
export interface TimelineSource {
  readonly scenario: Scenario;
  readonly trace: RunTrace;
  readonly records: BranchRecords;
  readonly eventIndex: number;
  readonly snapshot: Snapshot;
  readonly vocabulary: VocabularyName;
  /** The trace as it will be when the run rests, if that has been simulated. */
  readonly futureTrace?: RunTrace;
}
