import {
  type FocusEvent,
  type KeyboardEvent,
  type MouseEvent,
  type PointerEvent,
  useEffect,
  useState,
} from 'react';
import { MESSAGE_COMMANDS } from '../../page/commands/clusterCommands';
import { normalizeKeyPress } from '../../page/commands/command';
import { handleKeyOnTarget } from '../../page/commands/keyDispatch';
import { usePageSession } from '../../page/hooks/useSession';
import type { SelectionTarget } from '../../session/selectors/selectionTarget';

const isActivationKey = (event: KeyboardEvent) =>
  ['Enter', 'Space'].includes(normalizeKeyPress(event) ?? '');

/**
 * Pointer and keyboard handlers for the group of messages: click drops, Shift+click selects and
 * hover highlights. `aimed` is the message that a click would drop.
 */
export function useMessageGestures(ids: readonly number[]) {
  const session = usePageSession();
  const [aimed, setAimed] = useState<number | null>(null);

  function aim(id: number | null): void {
    setAimed(id);
    session.hover(id === null ? null : target(id));
  }

  // A hovered message that arrives disappears without a pointer event, so its hover is cleared
  // here.
  const gone = aimed !== null && !ids.includes(aimed);
  useEffect(() => {
    if (!gone) return;
    setAimed(null);
    session.hover(null);
  }, [gone, session]);

  function drop(id: number): void {
    MESSAGE_COMMANDS.find((action) => action.id === 'drop')?.perform(session, id);
  }

  function onClick(event: MouseEvent) {
    const id = messageAt(event.target);
    if (id === null) return;
    if (event.shiftKey) session.select(target(id));
    else drop(id);
  }

  function onKeyDown(event: KeyboardEvent) {
    const id = messageAt(event.target);
    if (id === null) return;
    if (isActivationKey(event)) drop(id);
    else if (!handleKeyOnTarget(session, target(id), event)) return;
    event.preventDefault();
  }

  return {
    aimed,
    handlers: {
      onClick,
      onKeyDown,
      onPointerOver: (event: PointerEvent) => aim(messageAt(event.target)),
      onPointerOut: (event: PointerEvent) => messageAt(event.relatedTarget) === null && aim(null),
      onFocus: (event: FocusEvent) =>
        event.target.matches(':focus-visible') && aim(messageAt(event.target)),
      onBlur: () => aim(null),
    },
  };
}

const target = (id: number): SelectionTarget => ({ kind: 'message', id });

function messageAt(target: EventTarget | null): number | null {
  const id =
    target instanceof Element ? target.closest('[data-wire]')?.getAttribute('data-wire') : null;
  return id ? Number(id) : null;
}
