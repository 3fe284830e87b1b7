import type { PhraseOrString } from './phrase.ts';
import type { SlotList } from './slotLists.ts';

/**
 * A part of the Inspector panel's content, as plain data. Protocols return these blocks, and
 * generic components draw them.
 */
export type DetailBlock =
  | NamedValuesBlock
  | TextBlock
  | TableBlock
  | SlotListsBlock
  /** The state of the server's key/value service, which is the same in every protocol. */
  | { readonly kind: 'keyValue' };

export type Fact = readonly [name: string, value: string | number];

export interface NamedValuesBlock {
  readonly kind: 'facts';
  readonly facts: readonly Fact[];
}

export interface TextBlock {
  /** A `footnote` belongs to the table above it. A `bug` warns that a bug is enabled. */
  readonly kind: 'text' | 'footnote' | 'bug';
  readonly text: PhraseOrString;
  /** A value that is shown after the text, emphasized. */
  readonly value?: string;
}

/** A table with a row for each server, in server order. The first column holds the server's name. */
export interface TableBlock {
  readonly kind: 'table';
  readonly columns: readonly {
    readonly label: string;
    readonly count?: number;
    readonly tooltip?: string;
  }[];
  readonly rows: readonly (readonly TableCell[])[];
}

export interface TableCell {
  readonly text: string | number;
  readonly tooltip?: string | undefined;
  /** The state that the cell shows, which determines its colour. */
  readonly state?:
    | 'none'
    | 'promised'
    | 'accepted'
    | 'decided'
    | 'rejected'
    | 'unfounded'
    | 'least'
    | undefined;
}

/** Variables and slot maps in the notation of the CS 505 lecture slides. */
export interface SlotListsBlock {
  readonly kind: 'slotLists';
  readonly variables: readonly {
    readonly name: string;
    readonly value: string;
    readonly note?: string;
  }[];
  readonly lists: readonly NamedSlotList[];
}

export interface NamedSlotList extends SlotList<string> {
  readonly name: string;
  /** The state that determines the colour of the selected slot's entry. */
  readonly state?: 'accepted' | 'decided';
  /** Slots up to and including this one are garbage-collected. */
  readonly cleared?: number;
}

export const namedValuesBlock = (...facts: readonly Fact[]): NamedValuesBlock => ({
  kind: 'facts',
  facts,
});
