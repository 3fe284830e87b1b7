import type { ReactNode } from 'react';
import { useDownload } from '../../hooks/useDownload.ts';
import { usePageSession } from '../../hooks/useSession.ts';

const loadEditor = () => import('./EditorLayout.tsx');

/**
 * The lesson editor, whose code is downloaded when it is first opened. If the download fails, the
 * app returns to the previous view.
 */
export function LessonEditor({ menu }: { readonly menu: ReactNode }): ReactNode {
  const code = useDownload(loadEditor, usePageSession().undoViewChange);
  return code && <code.EditorLayout menu={menu} />;
}
