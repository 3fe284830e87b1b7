import { useEffect, useState } from 'react';
import { useDownloaded } from '../../hooks/useDownload.ts';
import { loadCode } from '../../services/loadCode.ts';

export const loadSearchCommands = () => import('./searchCommands.ts');

export type SearchCommands = Pick<
  Awaited<ReturnType<typeof loadSearchCommands>>,
  'listCommands' | 'listExperiments'
>;

const NO_COMMANDS: SearchCommands = { listCommands: () => [], listExperiments: () => [] };

/**
 * Loads the functions that list the commands for *Search*. Returns undefined until they are
 * available. If the download fails, they return empty lists, so that *Search* still finds the
 * scenarios.
 */
export function useSearchCommands(isWanted: boolean): SearchCommands | undefined {
  const prefetched = useDownloaded(loadSearchCommands);
  const [loaded, setLoaded] = useState<SearchCommands>();
  useEffect(() => {
    if (isWanted && !prefetched)
      loadCode(loadSearchCommands).then(setLoaded, () => setLoaded(NO_COMMANDS));
  }, [isWanted, prefetched]);
  return prefetched ?? loaded;
}
