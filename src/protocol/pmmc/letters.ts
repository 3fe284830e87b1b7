import type { Ballot } from '../ballot';
import type { Value } from '../value';
import type { Configuration } from './configuration';
import type { Message, WithOrigin } from './messages';

/** What a role says: a message, or an order of a leader to its scouts and commanders, which live beside it. */
export type Letter = Message | Word;

export type Word =
  /** The leader sends out a scout. */
  | {
      readonly kind: 'scout';
      readonly ballot: Ballot;
      readonly configuration: Configuration;
    }
  /** The leader appoints a commander. */
  | (WithOrigin & {
      readonly kind: 'commander';
      readonly ballot: Ballot;
      readonly slot: number;
      readonly value: Value;
      readonly configuration: Configuration;
    })
  /** A commander is done. */
  | (WithOrigin & { readonly kind: 'done'; readonly slot: number; readonly value: Value });

/** The address of whoever lives on the same server. */
export const HERE = 0;

export function isWord(letter: Letter): letter is Word {
  return !('protocol' in letter);
}
