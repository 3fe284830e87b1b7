import { useStore } from 'zustand';
import { usePageSession, useSession } from '../../hooks/useSession.ts';
import { getDraftTitle } from '../../services/drafts/recordDraft.ts';

/**
 * Returns the title under which the open run is shared. If the user has edited the run into a
 * lesson draft, that is the draft's title.
 */
export function useRunTitle(): string {
  const page = usePageSession();
  const draft = useStore(page.draft);
  return useSession(() => getDraftTitle(page, draft));
}
