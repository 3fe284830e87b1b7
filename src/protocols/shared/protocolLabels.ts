import { VOCABULARIES, type Vocabulary, type VocabularyName } from './vocabulary.ts';

/** The terms that differ between protocols. */
interface SlotTerms {
  /** "instance" or "slot", and its abbreviation. */
  readonly position: string;
  readonly shortPosition: string;
  /** The number of the first slot. */
  readonly first: 0 | 1;
  /** Labels for a slot that holds nothing yet, and for a garbage-collected one. */
  readonly untouched: string;
  readonly forgotten: string;
}

/**
 * All the terms with which the UI describes a protocol's log, including one for each state that a
 * cell of the log can be in.
 */
export interface ProtocolLabels extends Vocabulary, SlotTerms {
  /** The word for a log index, capitalized: "Instance" or "Slot". */
  readonly Position: string;
}

export function createProtocolLabels(
  terms: SlotTerms,
): Readonly<Record<VocabularyName, ProtocolLabels>> {
  const own = { ...terms, Position: capitalize(terms.position) };
  return {
    papers: { ...VOCABULARIES.papers, ...own },
    dslabs: { ...VOCABULARIES.dslabs, ...own },
    numbered: { ...VOCABULARIES.dslabs, ...own, name: 'numbered' },
  };
}

export function capitalize(word: string): string {
  return word.charAt(0).toUpperCase() + word.slice(1);
}
