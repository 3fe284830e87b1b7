import { useStore } from 'zustand';
import { getDraftTitle } from '../drafts/recordDraft';
import { usePageSession, useSession } from './useSession';

/** The title under which the open run is shared: that of its draft, if it has one. */
export function useRunTitle(): string {
  const page = usePageSession();
  const draft = useStore(page.draft);
  return useSession(() => getDraftTitle(page, draft));
}
