import type { ProtocolName } from '#protocols/api/settings';
import { createHash } from './urlOptions.ts';

export const REFERENCE_TITLE = 'The algorithm on one page';
export const LAYERS_TITLE = 'The MIT lab’s layers';

/** What the reference page shows. */
export interface ReferencePosition {
  /**
   * The protocol whose pseudo-code is shown, or null for basic Paxos. Its URL option is
   * `algorithm`, because `protocol` would start a new run.
   */
  readonly algorithm: ProtocolName | null;
  /**
   * The section to scroll to, or null for the top of the page. Only basic Paxos has the `layers`
   * section.
   */
  readonly part: 'layers' | 'glossary' | null;
}

export const getReferenceUrlOptions = ({ algorithm, part }: ReferencePosition): string[] => [
  ...(algorithm ? [`algorithm=${algorithm}`] : []),
  ...(part ? [`part=${part}`] : []),
];

export const createReferenceHash = (position: ReferencePosition): string =>
  createHash('reference', getReferenceUrlOptions(position));
