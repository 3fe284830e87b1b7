import type { Snapshot } from '#engine/scenario/run';
import type { SteppingMode } from '#engine/scenario/runKinds';
import type { Session } from '#engine/session/session';

/**
 * A user action. Buttons, menus, tooltips, shortcuts and help are all generated from lists of
 * commands. `State` determines whether it is enabled.
 */
export interface Command<Target, State = Snapshot> {
  readonly id: string;
  /** Button text. */
  readonly label: string;
  /** One line of help. */
  readonly hint: string;
  readonly keys?: KeyBinding;
  /** For page commands: a keyboard-focused item that uses the same key gets it first. */
  readonly yieldsToFocus?: true;
  isEnabled(state: State, target: Target): boolean;
  perform(session: Session, target: Target): void;
}

/**
 * Space-separated keys in the format of `normalizeKeyPress`, the primary one first. They may differ
 * between stepping by events and by slides.
 */
export type KeyBinding = string | Readonly<Record<SteppingMode, string>>;

export function getCommandKeys(
  { keys = '' }: { readonly keys?: KeyBinding },
  stepping: SteppingMode,
): string[] {
  return (typeof keys === 'string' ? keys : keys[stepping]).split(' ').filter(Boolean);
}

export interface KeyPress {
  readonly key: string;
  /** The physical key, as in `KeyboardEvent.code`. */
  readonly code?: string;
  readonly ctrlKey: boolean;
  readonly metaKey: boolean;
  readonly shiftKey: boolean;
  readonly altKey: boolean;
}

/**
 * Formats a key press as "d", "?", "Space" or "Ctrl+Shift+z". Returns null with Alt, which is left
 * to the browser.
 */
export function normalizeKeyPress({
  key,
  code,
  ctrlKey,
  metaKey,
  shiftKey,
  altKey,
}: KeyPress): string | null {
  if (altKey) return null;
  const name = key === ' ' ? 'Space' : toLatinKey(key, code);
  const command = ctrlKey || metaKey ? 'Ctrl+' : '';
  // Symbols such as "?" need Shift on some keyboard layouts but not on others.
  const shift = shiftKey && (!isCharacter(name) || isLetter(name)) ? 'Shift+' : '';
  return command + shift + name;
}

/** Letters, vowel signs and digits of other scripts. An Arabic key can type two letters. */
const NON_LATIN = /^(?:(?![\p{ASCII}\p{Script=Latin}])[\p{L}\p{M}\p{Nd}])+$/u;

/** Punctuation that the Hebrew and Greek layouts have on letter keys, and no Latin layout does. */
const PUNCTUATION_ON_LETTERS: readonly string[] = ['KeyQ /', "KeyW '", 'KeyQ ;', 'KeyQ :'];

/** On a non-Latin layout, a key counts as what it is on a US keyboard. The result is lower case. */
function toLatinKey(key: string, code = ''): string {
  if (key === '؟' || key === '？') return '?';
  if (NON_LATIN.test(key) || PUNCTUATION_ON_LETTERS.includes(`${code} ${key}`)) {
    const latin = code === 'Period' ? '.' : /^(?:Key|Digit)(.)$/.exec(code)?.[1];
    if (latin) return latin.toLowerCase();
  }
  if (key === '。') return '.';
  return isCharacter(key) ? key.toLowerCase() : key;
}

/** Single-character shortcuts can be turned off, because speech input triggers them. */
export const isCharacterKey = (key: string): boolean => isCharacter(key.replace('Shift+', ''));

/** Shift plus a letter falls back to the plain letter. */
export function withoutShift(key: string): string {
  const plain = key.replace('Shift+', '');
  return isCharacter(plain) && isLetter(plain) ? plain : key;
}

const isCharacter = (key: string) => key.length === 1 && key !== ' ';
const isLetter = (key: string) => /^\p{L}$/u.test(key);

/** The command of a list that is known to have it. */
export const getCommand = <C extends { readonly id: string }>(
  commands: readonly C[],
  id: string,
): C => commands.find((command) => command.id === id) as C;
