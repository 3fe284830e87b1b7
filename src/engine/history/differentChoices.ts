import { keysFrom } from '#lib/intMap';
import type { Value } from '#protocols/shared/value';
import { getLogEntryLabel } from '#protocols/shared/valueLabels';
import { getSlotFacts, type HistoryVariables } from '../safety/recordFacts.ts';

/** A slot in which two branches chose different values. */
export interface DifferentChoice {
  readonly slot: number;
  readonly value: Value;
  readonly insteadOf: Value;
}

/**
 * Returns the slots in which one branch chose a different value than the branch that it is compared
 * with. A slot that is chosen on only one of them is left out, because the other branch may not
 * have been played that far.
 */
export function listDifferentChoices(
  facts: HistoryVariables,
  compared: HistoryVariables,
): readonly DifferentChoice[] {
  // A bug can get a second value chosen, and that is then the outcome.
  const getChosen = (of: HistoryVariables, slot: number): Value | undefined =>
    getSlotFacts(of, slot).chosen.at(-1)?.value;
  return keysFrom(facts.instances, 0).flatMap((slot) => {
    const [value, insteadOf] = [getChosen(facts, slot), getChosen(compared, slot)];
    if (value === undefined || insteadOf === undefined || value === insteadOf) return [];
    const looksAlike = getLogEntryLabel(value).text === getLogEntryLabel(insteadOf).text;
    return looksAlike ? [] : { slot, value, insteadOf };
  });
}
