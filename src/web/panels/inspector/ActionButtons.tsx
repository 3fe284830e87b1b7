import type { KeyboardEvent } from 'react';
import { toPhrase } from '#protocols/shared/phrase';
import { useShortcutLookup } from '../../hooks/useCommand.ts';
import { usePageSession, useSession } from '../../hooks/useSession.ts';
import { usePhraseFormatter } from '../../hooks/useVocabulary.ts';
import type { Command } from '../../services/commands/command.ts';
import { dispatchKey } from '../../services/commands/keyDispatch.ts';

/**
 * A button for each command that is currently possible. While one has keyboard focus, the commands'
 * shortcuts are shown and active.
 */
export function ActionButtons<T>({
  actions,
  target,
}: {
  actions: readonly Command<T>[];
  target: T;
}) {
  const session = usePageSession();
  const snapshot = useSession((state) => state.snapshot);
  const keysOf = useShortcutLookup();
  const text = usePhraseFormatter();
  function onKeyDown(event: KeyboardEvent) {
    if (dispatchKey(session, actions, target, event)) event.preventDefault();
  }
  return (
    <div className="actions">
      {actions
        .filter((action) => action.isEnabled(snapshot, target))
        .map((action) => {
          const keys = keysOf(action);
          return (
            <button
              key={action.id}
              type="button"
              className="button"
              title={text(toPhrase(action.hint))}
              aria-label={action.label}
              aria-keyshortcuts={keys.join(' ') || undefined}
              onClick={() => action.perform(session, target)}
              onKeyDown={onKeyDown}
            >
              {action.label}
              {keys[0] && <kbd>{keys[0]}</kbd>}
            </button>
          );
        })}
    </div>
  );
}
