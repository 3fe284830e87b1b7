import { useDownload } from '../../../hooks/useDownload.ts';
import { useIsByHand } from '../../../hooks/useIsBeTheNetwork.ts';
import { useSessionPart } from '../../../hooks/useSession.ts';

const loadCards = () => import('./CardsPanel.tsx');

/**
 * Returns the code of the row of cards, which is downloaded once the user takes over a Multi-Paxos
 * run. Call it in every view, because a saved picture cannot wait for it. If the download fails,
 * the run is handed back.
 */
export function useCards(): Awaited<ReturnType<typeof loadCards>> | undefined {
  const { handBack } = useSessionPart('playback');
  return useDownload(useIsByHand() ? loadCards : null, handBack);
}
