import { cloneElement, type ReactElement, useRef, useState } from 'react';
import { useActions } from '../../page/hooks/useSession';
import { useContextMenu } from '../../ui/useContextMenu';
import { useLazyComponent } from '../../ui/useLazyComponent';
import { type ClusterMenuTarget, readMenuTarget } from './clusterMenu';

const loadItems = async () => (await import('./ClusterMenuItems')).ClusterMenuItems;

/**
 * One context menu for the whole canvas. Its items depend on the server, message or link it was
 * opened on.
 */
export function ClusterContextMenu({ children }: { children: ReactElement }) {
  const playback = useActions('playback');
  const store = useActions('store');
  const [target, setTarget] = useState<ClusterMenuTarget | null>(null);
  const wasPlaying = useRef(false);
  const [Items, fetchItems] = useLazyComponent(loadItems);
  const { point, close, listeners } = useContextMenu(onOpenRequest);

  /** Pauses playback, so that a message does not arrive while its menu is open. */
  function onOpenRequest(element: EventTarget): boolean {
    const found = readMenuTarget(element);
    if (!found) return false;
    setTarget(found);
    wasPlaying.current = store.getState().playing;
    playback.pause();
    void fetchItems();
    return true;
  }

  function onClose(): void {
    close();
    if (wasPlaying.current && store.getState().form === null) playback.play();
  }

  return (
    <>
      {cloneElement(children, listeners)}
      {Items && point && target && <Items target={target} at={point} onClose={onClose} />}
    </>
  );
}
