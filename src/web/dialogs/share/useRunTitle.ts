import { useStore } from 'zustand';
import { usePageSession, useSession } from '../../hooks/useSession.ts';
import { getDraftTitle } from '../../services/drafts/recordDraft.ts';

/** The title under which the open run is shared: that of its draft, if it has one. */
export function useRunTitle(): string {
  const page = usePageSession();
  const draft = useStore(page.draft);
  return useSession(() => getDraftTitle(page, draft));
}
