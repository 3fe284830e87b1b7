import type { Session } from '#engine/session/session';
import type { SelectionTarget } from '#engine/snapshot/selectionTarget';
import { MESSAGE_COMMANDS, SELECT_COMMAND, SERVER_COMMANDS } from './clusterCommands.ts';
import {
  type Command,
  getCommandKeys,
  isCharacterKey,
  type KeyBinding,
  type KeyPress,
  normalizeKeyPress,
  withoutShift,
} from './command.ts';
import { NETWORK_COMMANDS } from './networkCommands.ts';
import { PAGE_COMMANDS, type PageCommandContext } from './pageCommands.ts';

/**
 * Returns the commands that are bound to a key press. An exact match is preferred, so a binding for
 * "Shift+m" wins over one for "m".
 */
function findCommandsForKey<C extends { readonly keys?: KeyBinding }>(
  { store }: Session,
  commands: readonly C[],
  press: KeyPress,
): readonly C[] {
  const { preferences, lesson } = store.getState();
  const key = normalizeKeyPress(press);
  if (key === null || (isCharacterKey(key) && !preferences.letterKeys)) return [];
  const having = (wanted: string) =>
    commands.filter((command) => getCommandKeys(command, lesson.stepping).includes(wanted));
  const exact = having(key);
  return exact.length > 0 ? exact : having(withoutShift(key));
}

/** Runs the first enabled command bound to the key. Returns false if there is none. */
export function dispatchKey<T>(
  session: Session,
  commands: readonly Command<T>[],
  target: T,
  press: KeyPress,
): boolean {
  const { snapshot } = session.store.getState();
  const command = findCommandsForKey(session, commands, press).find((one) =>
    one.isEnabled(snapshot, target),
  );
  command?.perform(session, target);
  return command !== undefined;
}

/**
 * Runs the shortcut for a key on the focused item of a diagram, such as a message or a server.
 * Returns false if there is none, so that the page can handle the key instead.
 */
export function handleKeyOnTarget(
  session: Session,
  target: SelectionTarget | null,
  press: KeyPress,
): boolean {
  if (target === null) return false;
  return (
    dispatchTargetKey(session, target, press) ||
    dispatchKey(session, [SELECT_COMMAND], target, press)
  );
}

function dispatchTargetKey(session: Session, target: SelectionTarget, press: KeyPress): boolean {
  switch (target.kind) {
    case 'message':
      return dispatchKey(session, MESSAGE_COMMANDS, target.id, press);
    case 'server':
    case 'cell':
      return dispatchKey(session, SERVER_COMMANDS, target.server, press);
    default:
      return false;
  }
}

/** Handles shortcuts that work regardless of the selection. Returns false if the key is unbound. */
export function handleGlobalKey(
  session: Session,
  context: PageCommandContext,
  press: KeyPress,
): boolean {
  const commands = findCommandsForKey(session, PAGE_COMMANDS, press);
  const state = session.store.getState();
  commands.find((one) => one.isEnabled(state, context))?.perform(session, context);
  // A page shortcut consumes its key even when its command is disabled.
  return commands.length > 0 || dispatchKey(session, NETWORK_COMMANDS, null, press);
}

/**
 * Handles Page Up and Page Down as playback keys wherever the focus is, because a presentation
 * remote sends them. Otherwise a focused list or the log would take these keys, and the slider
 * would even move in the opposite direction. This applies during a lesson, and in the sandbox
 * without *Details*. Returns whether the key was handled.
 */
export function handleClickerKey(
  session: Session,
  context: PageCommandContext,
  press: KeyPress,
): boolean {
  const isSteppingBySlides = session.store.getState().lesson.stepping === 'beats';
  return (
    (isSteppingBySlides || context.layout.getState().view === 'sandbox') &&
    /^Page(Down|Up)$/.test(normalizeKeyPress(press) ?? '') &&
    handleGlobalKey(session, context, press)
  );
}
