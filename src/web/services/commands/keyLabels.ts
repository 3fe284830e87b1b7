import type { SteppingMode } from '#engine/scenario/runKinds';
import type { Preferences } from '#engine/session/state/preferences';
import { type Command, getCommandKeys, isCharacterKey } from './command.ts';

/** The key that moves the focus to the first button of a notification, on every screen. */
export const NOTICE_KEY = 'F8';

export type LabelledCommand = Pick<Command<never>, 'label' | 'keys'>;

const KEY_LABELS: Readonly<Record<string, string>> = {
  ArrowRight: '→',
  ArrowLeft: '←',
  ArrowUp: '↑',
  ArrowDown: '↓',
  Escape: 'Esc',
};

/** Formats a key as printed on a keyboard: "Ctrl+Z", "→". */
export function formatKey(key: string): string {
  const parts = key.split('+');
  return parts.map((part) => KEY_LABELS[part] ?? part[0]?.toUpperCase() + part.slice(1)).join('+');
}

/**
 * Returns a command's keyboard shortcuts, the primary one first. Single-character keys are omitted
 * if the user has turned them off.
 */
export function getActiveKeys(
  command: Pick<LabelledCommand, 'keys'>,
  stepping: SteppingMode,
  { letterKeys }: Preferences,
): readonly string[] {
  return getCommandKeys(command, stepping).filter((key) => letterKeys || !isCharacterKey(key));
}

const MAX_TOOLTIP_KEYS = 2;

/**
 * Returns a command's tooltip, which is its hint followed by its shortcuts, such as "Undo the last
 * action (U or Ctrl+Z)".
 */
export function formatCommandTooltip(
  command: Pick<Command<never>, 'hint' | 'keys'>,
  stepping: SteppingMode,
  preferences: Preferences,
): string {
  const keys = getActiveKeys(command, stepping, preferences);
  if (keys.length === 0) return command.hint;
  return `${command.hint} (${keys.slice(0, MAX_TOOLTIP_KEYS).map(formatKey).join(' or ')})`;
}
