import type { ReactNode } from 'react';
import { loadLibraryDialog } from '../../dialogs/library/ScenarioLibrary';
import { preloadPart, useDownload } from '../../hooks/useDownload';
import { usePageSession } from '../../hooks/useSession';

/** Search comes with the editor, because it lists the drafts and saves them as files. */
async function loadEditor(): Promise<typeof import('./EditorLayout')> {
  const [{ EditorLayout }] = await Promise.all([
    import('./EditorLayout'),
    preloadPart(loadLibraryDialog),
  ]);
  return { EditorLayout };
}

/** Downloads the editor when it is first opened. If that fails, the previous view returns. */
export function LessonEditor({ menu }: { readonly menu: ReactNode }): ReactNode {
  const code = useDownload(loadEditor, usePageSession().undoViewChange);
  return code && <code.EditorLayout menu={menu} />;
}
