import type { ProtocolName } from '#protocols/api/settings';
import { createHash } from './urlOptions';

export const REFERENCE_TITLE = 'The algorithm on one page';

/** What the reference page shows. */
export interface ReferencePosition {
  /** Null for basic Paxos. The URL option `protocol` would ask for a new run. */
  readonly algorithm: ProtocolName | null;
  /** Null for the top of the page. */
  readonly part: 'glossary' | null;
}

export const getReferenceUrlOptions = ({ algorithm, part }: ReferencePosition): string[] => [
  ...(algorithm ? [`algorithm=${algorithm}`] : []),
  ...(part ? [`part=${part}`] : []),
];

export const createReferenceHash = (position: ReferencePosition): string =>
  createHash('reference', getReferenceUrlOptions(position));
