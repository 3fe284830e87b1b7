import { ContextMenu } from 'radix-ui';
import { type ReactElement, type SyntheticEvent, useRef, useState } from 'react';
import {
  type ClusterMenuTarget,
  findMenuKey,
  parseMenuKey,
} from '../../diagrams/cluster/view/menuTarget.ts';
import { useSession, useSessionPart } from '../../hooks/useSession.ts';
import { usePhraseFormatter } from '../../hooks/useVocabulary.ts';
import { getClusterMenu } from '../../services/commands/clusterMenu.ts';
import { CommandMenuItems, ContextMenuContent, ContextMenuTrigger } from './CommandContextMenu.tsx';

/**
 * A single context menu for the whole cluster diagram. Its items depend on the server, message or
 * network link on which it was opened. The background has no menu.
 */
export function ClusterContextMenu({ children }: { children: ReactElement }) {
  const playback = useSessionPart('playback');
  const store = useSessionPart('store');
  const [target, setTarget] = useState<ClusterMenuTarget | null>(null);
  const pressed = useRef<ClusterMenuTarget | null>(null);
  const resume = useRef<(() => void) | null>(null);

  function onPress(event: SyntheticEvent): void {
    pressed.current = parseMenuKey(findMenuKey(event.target));
  }

  /**
   * Opens or closes the context menu. Playback pauses while it is open, so that a message cannot
   * arrive while its menu is showing.
   */
  function onOpenChange(open: boolean): void {
    setTarget(open ? pressed.current : null);
    if (open && pressed.current) {
      resume.current = playback.suspend();
    } else if (!open && store.getState().form === null) {
      resume.current?.();
      resume.current = null;
    }
  }

  return (
    <ContextMenu.Root modal={false} open={target !== null} onOpenChange={onOpenChange}>
      <ContextMenuTrigger onContextMenu={onPress} onPointerDown={onPress}>
        {children}
      </ContextMenuTrigger>
      <ContextMenu.Portal>{target && <ClusterMenuContent target={target} />}</ContextMenu.Portal>
    </ContextMenu.Root>
  );
}

function ClusterMenuContent({ target }: { target: ClusterMenuTarget }) {
  const snapshot = useSession((state) => state.snapshot);
  const text = usePhraseFormatter();
  const { title, actions, links } = getClusterMenu(target, snapshot);
  return (
    <ContextMenuContent title={text(title)}>
      <CommandMenuItems actions={actions} target={null} />
      {target.kind === 'server' && links.length > 0 && (
        <ContextMenu.Sub>
          <ContextMenu.SubTrigger className="menu-item">
            <span>Cut or heal one link</span>
            <span aria-hidden>▸</span>
          </ContextMenu.SubTrigger>
          <ContextMenu.Portal>
            <ContextMenu.SubContent className="menu context-menu" collisionPadding={8}>
              <CommandMenuItems actions={links} target={null} />
            </ContextMenu.SubContent>
          </ContextMenu.Portal>
        </ContextMenu.Sub>
      )}
    </ContextMenuContent>
  );
}
