import type { ReactNode } from 'react';
import { useDownload } from '../../hooks/useDownload.ts';
import { usePageSession } from '../../hooks/useSession.ts';

const loadEditor = () => import('./EditorLayout.tsx');

/** Downloads the editor when it is first opened. If that fails, the previous view returns. */
export function LessonEditor({ menu }: { readonly menu: ReactNode }): ReactNode {
  const code = useDownload(loadEditor, usePageSession().undoViewChange);
  return code && <code.EditorLayout menu={menu} />;
}
