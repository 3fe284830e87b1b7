import type { BranchRecords } from '#engine/history/branchRecords';
import type { RunTrace } from '#engine/history/runTrace';
import type { Position } from '#engine/history/traceQueries';
import type { Scenario } from '#engine/scenario/format/index';
import type { VocabularyName } from '#protocols/shared/vocabulary';

/** The data from which a timeline is built: one branch of a run, up to the current event. */
export interface TimelineSource extends Position {
  readonly scenario: Scenario;
  readonly records: BranchRecords;
  readonly vocabulary: VocabularyName;
  /**
   * The run's trace as it will be once the run becomes idle. It is set only if the run has been
   * simulated ahead.
   */
  readonly futureTrace?: RunTrace;
}
