import { useEffect, useState } from 'react';
import { useSessionPart } from '../../hooks/useSession.ts';
import { getLinkHash } from '../../services/url/pageUrl.ts';
import './notices.css';

const hasFiles = (event: DragEvent) => event.dataTransfer?.types.includes('Files') ?? false;

const isField = (target: EventTarget | null) =>
  target instanceof HTMLInputElement ||
  target instanceof HTMLTextAreaElement ||
  target instanceof HTMLSelectElement;

/** Opens a scenario or trace that is dropped or pasted anywhere on the page. */
export function FileDropTarget() {
  const { openText, openFiles } = useSessionPart('scenarios');
  const [over, setOver] = useState(false);
  useEffect(() => {
    function onDragOver(event: DragEvent) {
      if (!hasFiles(event)) return;
      event.preventDefault();
      setOver(true);
    }
    function onDrop(event: DragEvent) {
      if (!hasFiles(event)) return;
      event.preventDefault();
      setOver(false);
      void openFiles([...(event.dataTransfer?.files ?? [])]);
    }
    function onPaste(event: ClipboardEvent) {
      const text = event.clipboardData?.getData('text/plain').trim() ?? '';
      // Leave pastes into form fields alone.
      if (isField(event.target) || text === '') return;
      event.preventDefault();
      const link = getLinkHash(text);
      if (link) location.assign(link);
      else void openText(text);
    }
    const onLeave = (event: DragEvent) => event.relatedTarget === null && setOver(false);
    window.addEventListener('dragover', onDragOver);
    window.addEventListener('drop', onDrop);
    window.addEventListener('dragleave', onLeave);
    window.addEventListener('paste', onPaste);
    return () => {
      window.removeEventListener('dragover', onDragOver);
      window.removeEventListener('drop', onDrop);
      window.removeEventListener('dragleave', onLeave);
      window.removeEventListener('paste', onPaste);
    };
  }, [openText, openFiles]);
  return over ? (
    <div className="drop-overlay">Drop a scenario, a trace, or the logs of each server</div>
  ) : null;
}
