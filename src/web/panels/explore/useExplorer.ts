import { usePageSession } from '../../hooks/useSession';
import type { ExploreController } from './exploreController';
import { getExploreController } from './getExploreController';

export const useExplorer = (): ExploreController => getExploreController(usePageSession());
