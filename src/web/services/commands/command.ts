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
  /**
   * Set on a page-wide command whose key also has a meaning for the item with the keyboard focus.
   * That item then gets the key first.
   */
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
 * Formats a key press as "d", "?", "Space" or "Ctrl+Shift+z". Returns null if Alt is held, because
 * those combinations are left to the browser.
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

/**
 * Matches a key value that consists of letters, vowel signs or digits of a non-Latin script. It
 * allows several characters, because one Arabic key can type two letters.
 */
const NON_LATIN = /^(?:(?![\p{ASCII}\p{Script=Latin}])[\p{L}\p{M}\p{Nd}])+$/u;

/**
 * The pairs of physical key and typed character with which the Hebrew and Greek layouts put
 * punctuation on letter keys. No Latin layout has these pairs.
 */
const PUNCTUATION_ON_LETTERS: readonly string[] = ['KeyQ /', "KeyW '", 'KeyQ ;', 'KeyQ :'];

/**
 * Returns the name of a key for matching shortcuts, with letters in lower case. On a non-Latin
 * layout, it returns the character that the same physical key has on a US keyboard.
 */
function toLatinKey(key: string, code = ''): string {
  if (key === '؟' || key === '？') return '?';
  if (NON_LATIN.test(key) || PUNCTUATION_ON_LETTERS.includes(`${code} ${key}`)) {
    const latin = code === 'Period' ? '.' : /^(?:Key|Digit)(.)$/.exec(code)?.[1];
    if (latin) return latin.toLowerCase();
  }
  if (key === '。') return '.';
  return isCharacter(key) ? key.toLowerCase() : key;
}

/**
 * Whether a shortcut is a single character, with or without Shift. The user can turn these off,
 * because speech input triggers them by accident.
 */
export const isCharacterKey = (key: string): boolean => isCharacter(key.replace('Shift+', ''));

/**
 * Removes Shift from a shortcut that is Shift plus a letter, so that it can fall back to the plain
 * letter's command. Other shortcuts are returned unchanged.
 */
export function withoutShift(key: string): string {
  const plain = key.replace('Shift+', '');
  return isCharacter(plain) && isLetter(plain) ? plain : key;
}

const isCharacter = (key: string) => key.length === 1 && key !== ' ';
const isLetter = (key: string) => /^\p{L}$/u.test(key);

/** Returns the command with this id. The caller must know that the list contains it. */
export const getCommand = <C extends { readonly id: string }>(
  commands: readonly C[],
  id: string,
): C => commands.find((command) => command.id === id) as C;
