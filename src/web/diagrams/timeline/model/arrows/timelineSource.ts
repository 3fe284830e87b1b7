import type { BranchRecords } from '#engine/history/branchRecords';
import type { RunTrace } from '#engine/history/runTrace';
import type { Position } from '#engine/history/traceQueries';
import type { Scenario } from '#engine/scenario/format/index';
import type { VocabularyName } from '#protocols/shared/vocabulary';

/** One branch of a run, up to a cursor. */
export interface TimelineSource extends Position {
  readonly scenario: Scenario;
  readonly records: BranchRecords;
  readonly vocabulary: VocabularyName;
  /** The trace as it will be when the run rests, if that has been simulated. */
  readonly futureTrace?: RunTrace;
}
