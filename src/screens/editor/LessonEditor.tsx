import { type ReactNode, useEffect, useState } from 'react';
import { usePageSession } from '../../page/hooks/useSession';
import { loadCode } from '../../page/loadCode';

let loaded: typeof import('./EditorLayout') | undefined;

/** Downloads the editor when it is first opened. If that fails, the previous view returns. */
export function LessonEditor(): ReactNode {
  const { undoViewChange, reportError } = usePageSession();
  const [code, setCode] = useState(loaded);
  useEffect(() => {
    if (code) return;
    loadCode(() => import('./EditorLayout')).then(
      (module) => {
        loaded = module;
        setCode(module);
      },
      (error) => undoViewChange().then(() => reportError(error)),
    );
  }, [code, undoViewChange, reportError]);
  return code && <code.EditorLayout />;
}
