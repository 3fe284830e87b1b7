import type { ReactNode } from 'react';
import { loadLibraryDialog } from '../../dialogs/library/ScenarioLibrary.tsx';
import { preloadPart, useDownload } from '../../hooks/useDownload.ts';
import { usePageSession } from '../../hooks/useSession.ts';

/**
 * Downloads the lesson editor. It also downloads the *Search* dialog, because that dialog lists the
 * drafts and saves them as files.
 */
async function loadEditor(): Promise<typeof import('./EditorLayout.tsx')> {
  const [{ EditorLayout }] = await Promise.all([
    import('./EditorLayout.tsx'),
    preloadPart(loadLibraryDialog),
  ]);
  return { EditorLayout };
}

/**
 * The lesson editor, whose code is downloaded when it is first opened. If the download fails, the
 * app returns to the previous view.
 */
export function LessonEditor({ menu }: { readonly menu: ReactNode }): ReactNode {
  const code = useDownload(loadEditor, usePageSession().undoViewChange);
  return code && <code.EditorLayout menu={menu} />;
}
