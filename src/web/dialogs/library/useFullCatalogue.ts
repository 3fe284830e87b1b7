import { useEffect, useState } from 'react';
import { useSessionPart } from '../../hooks/useSession.ts';
import type { CatalogueEntry } from '../../services/scenarios/loadScenario.ts';

interface FullCatalogue {
  /**
   * The list of all lessons and scenarios. Its entries lack their summaries until those have been
   * downloaded, so that *Search* also works without a connection.
   */
  readonly catalogue: readonly CatalogueEntry[];
  readonly status: 'loading' | 'loaded' | 'failed';
  retry(): void;
}

export function useFullCatalogue(): FullCatalogue {
  const { catalogue: short, loadFullCatalogue } = useSessionPart('scenarios');
  const [full, setFull] = useState<readonly CatalogueEntry[] | 'loading' | 'failed'>('loading');
  useEffect(() => {
    if (full === 'loading') loadFullCatalogue().then(setFull, () => setFull('failed'));
  }, [full, loadFullCatalogue]);
  const retry = (): void => setFull('loading');
  if (typeof full === 'string') return { catalogue: short, status: full, retry };
  return { catalogue: full, status: 'loaded', retry };
}
