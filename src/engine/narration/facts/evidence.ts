/* Whatever words a caption also says what it rests on, so that no picture has to guess that. */

import type { PhraseOrString } from '#protocols/shared/phrase';
import type { Address } from '#simulator/address';

export interface Evidence {
  /** The server that the sentence is about. Null for a client, a majority or the whole cluster. */
  readonly server: Address | null;
  readonly slot: number | null;
  /** The messages that the sentence rests on. They are always drawn and labelled. */
  readonly citations: readonly Citation[];
  /** The holes that the sentence is about, or that no-ops have filled. The log shows them as cells. */
  readonly holes?: readonly number[] | undefined;
  /** The state that the sentence is about: the server's cells or its Min, or a fault that stops the cluster. */
  readonly state?: 'cells' | 'min' | 'obstacle' | undefined;
}

/**
 * A caption's reference to one message, or to the copies of a broadcast, which share one label in
 * the diagram.
 */
export interface Citation {
  readonly ids: readonly number[];
  /** The detail of the message that the sentence mentions, and that its label must therefore show. */
  readonly fact?: 'ballot' | 'higherBallot' | 'done' | 'noVote' | 'copy' | undefined;
  /** The slot in which a promise that covers all slots has no vote. */
  readonly slot?: number | null;
}

/** A sentence or clause of a caption, with the server, slot and messages that it refers to. */
export interface Statement {
  readonly text: PhraseOrString;
  readonly evidence: Evidence;
}

/**
 * The most messages that a caption refers to. Each gets a label in the diagram, and with more
 * labels none would stand out.
 */
export const MAX_CITATIONS = 2;

export const NO_EVIDENCE: Evidence = { server: null, slot: null, citations: [] };

export const cite = (text: PhraseOrString, evidence: Partial<Evidence>): Statement => ({
  text,
  evidence: { ...NO_EVIDENCE, ...evidence },
});

interface Message {
  readonly id: number;
}

/** The citation of one message. Empty if there is none, as when a server has asked its own acceptor. */
export const citeMessage = (
  message: Message | undefined,
  fact?: Citation['fact'],
): readonly Citation[] => (message ? [{ ids: [message.id], fact }] : []);

export const citeCopies = (copies: readonly Message[]): readonly Citation[] =>
  copies.length > 0 ? [{ ids: copies.map(({ id }) => id) }] : [];

/** Combines the evidence of two statements in one caption. The first gives the server and the slot. */
export function joinEvidence(first: Evidence, second: Evidence): Evidence {
  const known = first.citations.flatMap(({ ids }) => ids);
  const further = second.citations.filter(({ ids }) => !ids.some((id) => known.includes(id)));
  return {
    ...first,
    holes: first.holes ?? second.holes,
    citations: [...first.citations, ...further].slice(0, MAX_CITATIONS),
  };
}
