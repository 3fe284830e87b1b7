import { type ConditionContext, conditionHolds } from '../evaluateCondition.ts';
import type { Condition, ProtocolName } from '../format/index.ts';
import type { Run, Snapshot } from '../run.ts';

export interface CheckedItem {
  /** The item's description, as the puzzle's author wrote it. */
  readonly text: string;
  readonly isMet: boolean;
  /**
   * The item's condition. `describeFinding` uses it, together with `evidence`, to describe what
   * happened instead when the item is not met.
   */
  readonly when: Condition;
  readonly evidence: ConditionContext;
  readonly protocol: ProtocolName;
}

/** Judges each item of a puzzle's goal in this snapshot. */
export function checkItems(run: Run, snapshot: Snapshot): readonly CheckedItem[] {
  const { protocol } = snapshot;
  const evidence = run.getEvidence(snapshot);
  return (run.scenario.challenge?.checklist ?? []).map(({ text, when }) => ({
    text,
    isMet: conditionHolds(when, evidence),
    when,
    evidence,
    protocol,
  }));
}
