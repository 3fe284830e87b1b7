import { isBeTheNetwork } from '#engine/scenario/beTheNetwork';
import { useSession } from './useSession';

export const useIsBeTheNetwork = (): boolean =>
  useSession(({ scenario }) => isBeTheNetwork(scenario));
