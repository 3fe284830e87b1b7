import { EMPTY_TEXT_ID, type TextId, type TextTable } from './textTable.ts';

/** The value of one key. */
export type RegisterState = TextId | typeof UNWRITTEN_STATE;

export const UNWRITTEN_STATE = -1;

/**
 * The value returned in place of a state when the register cannot have produced an operation's
 * result.
 */
export const INVALID_STATE = -2;

/** An operation's arguments and result, with values interned. */
export type RegisterOperation =
  | { readonly op: 'get'; readonly saw: RegisterState }
  | { readonly op: 'put'; readonly value: TextId }
  /**
   * An append. `saw` is the key's previous value as implied by the result, or null if there is no
   * result.
   */
  | { readonly op: 'append'; readonly value: TextId; readonly saw: RegisterState | null }
  | {
      readonly op: 'cas';
      readonly saw: RegisterState;
      readonly value: TextId;
      readonly swapped: boolean;
    };

/**
 * The sequential specification. Returns the next state, or INVALID_STATE if the operation's result
 * contradicts the state.
 */
export function stepRegister(
  texts: TextTable,
  state: RegisterState,
  move: RegisterOperation,
): RegisterState {
  switch (move.op) {
    case 'get':
      return fits(state, move.saw) ? state : INVALID_STATE;
    case 'put':
      return move.value;
    case 'append':
      if (move.saw !== null && !fits(state, move.saw)) return INVALID_STATE;
      return state === UNWRITTEN_STATE ? move.value : texts.concat(state, move.value);
    case 'cas':
      if (move.swapped) return fits(state, move.saw) ? move.value : INVALID_STATE;
      // Whether an unwritten key equals null or '' is unspecified, so a swap on it may fail for
      // either.
      return state !== UNWRITTEN_STATE && state === move.saw ? INVALID_STATE : state;
  }
}

function fits(state: RegisterState, seen: RegisterState): boolean {
  return state === seen || (state === UNWRITTEN_STATE && seen === EMPTY_TEXT_ID);
}

export function isReadOnly(move: RegisterOperation): boolean {
  return move.op === 'get' || (move.op === 'cas' && !move.swapped);
}

/** Whether the operation's result reveals anything about the state. */
export function observesState(move: RegisterOperation): boolean {
  return move.op === 'get' || move.op === 'cas' || (move.op === 'append' && move.saw !== null);
}

/**
 * Returns the value that the key must have had just before this operation, or null if the operation
 * does not require one exact value.
 */
export function getRequiredState(move: RegisterOperation): RegisterState | null {
  if (move.op === 'put') return null;
  return move.op === 'cas' && !move.swapped ? null : move.saw;
}

/**
 * Returns the value with which this operation replaces the key's whole contents, or null if it does
 * not replace them.
 */
export function getReplacementValue(move: RegisterOperation): TextId | null {
  return move.op === 'put' || (move.op === 'cas' && move.swapped) ? move.value : null;
}

/** The text that the key's value ends with after this write; null if nothing is written. */
export function getWrittenSuffix(move: RegisterOperation): TextId | null {
  return move.op === 'append' ? move.value : getReplacementValue(move);
}
