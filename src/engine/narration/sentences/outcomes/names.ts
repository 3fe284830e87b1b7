import { sort } from 'd3-array';
import { getProtocol } from '#protocols/registry/protocols';
import { type PhraseOrString, phrase, toPhrase } from '#protocols/shared/phrase';
import { formatAddress } from '#simulator/address';
import { getHighestSlot } from '../../../snapshot/logCells.ts';
import { getProtocolLabels } from '../../../snapshot/protocolLabels.ts';
import type { Statement } from '../../facts/evidence.ts';
import type { OutcomeScope, Takeover } from '../../facts/focus/outcomeScope.ts';
import { formatSlots } from '../factWords.ts';

/**
 * A sentence for a run's closing caption, with the server, slot and messages that it refers to. It
 * is not yet capitalized and has no full stop. Null means that the sentence does not apply.
 */
export type Sentence = Statement | null;

export const nameSlots = (
  { snapshot }: OutcomeScope,
  ...slots: readonly number[]
): PhraseOrString =>
  toPhrase(formatSlots(sort(new Set(slots)), getProtocolLabels(snapshot.protocol)));

/**
 * Returns the words that name a slot in a sentence, such as " in instance 2". Returns an empty
 * string while the log has only one slot.
 */
export function inSlotIfSeveral(scope: OutcomeScope, slot: number | undefined): PhraseOrString {
  const { snapshot } = scope;
  const hasSeveral = getHighestSlot(snapshot) > getProtocol(snapshot.protocol).first;
  return hasSeveral && slot !== undefined ? phrase` in ${nameSlots(scope, slot)}` : '';
}

export const hasOrHave = ({ length }: readonly unknown[]): string =>
  length === 1 ? 'has' : 'have';

export function nameTakeover({ leader, predecessor }: Takeover): string {
  const name = formatAddress(leader);
  if (predecessor === undefined) return `${name} was elected leader`;
  return predecessor === leader ? `${name} won a new election` : `${name} took over as leader`;
}
