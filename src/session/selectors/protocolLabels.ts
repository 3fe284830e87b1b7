import { PROTOCOL_TRAITS } from '../../protocols/registry';

export { PROTOCOL_TRAITS } from '../../protocols/registry';

import { VOCABULARIES, type Vocabulary, type VocabularyName } from '../../paxos/vocabulary';
import type { Snapshot } from '../../scenario/run';

/** The terms used for a protocol's log, with one for every cell state. */
export interface ProtocolLabels extends Vocabulary {
  /** "Instance" or "Slot", capitalized. */
  readonly Position: string;
  /** The number of the first slot. */
  readonly first: 0 | 1;
  /** Labels for a slot that holds nothing yet, and for a garbage-collected one. */
  readonly untouched: string;
  readonly forgotten: string;
}

type Kind = 'library' | 'leader';

/** The labs use different terms for slots without a value, and start counting differently. */
const SLOT_LABELS = {
  library: { first: 0, untouched: 'untouched', forgotten: 'forgotten' },
  leader: { first: 1, untouched: 'empty', forgotten: 'cleared' },
} as const;

const LABELS = {
  papers: { library: createLabels('papers', 'library'), leader: createLabels('papers', 'leader') },
  dslabs: { library: createLabels('dslabs', 'library'), leader: createLabels('dslabs', 'leader') },
};

function createLabels(name: VocabularyName, kind: Kind): ProtocolLabels {
  const vocabulary = VOCABULARIES[name][kind];
  return { ...vocabulary, ...SLOT_LABELS[kind], Position: capitalize(vocabulary.position) };
}

export function getProtocolLabels(
  protocol: Snapshot['protocol'],
  vocabulary: VocabularyName = 'papers',
): ProtocolLabels {
  return LABELS[vocabulary][PROTOCOL_TRAITS[protocol].isPerInstance ? 'library' : 'leader'];
}

/** "Start" or "Propose". */
export const getProposeCallLabel = (protocol: Snapshot['protocol']): string =>
  capitalize(PROTOCOL_TRAITS[protocol].calls[0] ?? '');

export function capitalize(word: string): string {
  return word.charAt(0).toUpperCase() + word.slice(1);
}
