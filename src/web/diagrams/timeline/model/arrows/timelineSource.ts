import type { BranchRecords } from '#engine/history/branchRecords';
import type { RunTrace } from '#engine/history/runTrace';
import type { Scenario } from '#engine/scenario/format/index';
import type { Snapshot } from '#engine/scenario/run';
import type { VocabularyName } from '#protocols/shared/vocabulary';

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
