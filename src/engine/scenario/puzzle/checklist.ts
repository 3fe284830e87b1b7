import type { PhraseOrString } from '#protocols/shared/phrase';
import { conditionHolds } from '../evaluateCondition';
import type { Run, Snapshot } from '../run';
import { describeFinding } from './describeFinding';

export interface CheckedItem {
  /** The author's words. */
  readonly text: string;
  readonly isMet: boolean;
  /** What was found instead. Null if the item is met, or if its condition has no wording. */
  readonly finding: PhraseOrString | null;
}

/** Judges each item of a puzzle's goal in this snapshot. */
export function checkItems(run: Run, snapshot: Snapshot): readonly CheckedItem[] {
  const evidence = run.getEvidence(snapshot);
  return (run.scenario.challenge?.checklist ?? []).map(({ text, when }) => {
    const isMet = conditionHolds(when, evidence);
    const finding = isMet ? null : describeFinding(when, evidence, snapshot.protocol);
    return { text, isMet, finding };
  });
}
