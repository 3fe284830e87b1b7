import { isBeTheNetwork } from '#engine/scenario/runKinds';
import { useSession } from './useSession';

export const useIsBeTheNetwork = (): boolean =>
  useSession(({ scenario }) => isBeTheNetwork(scenario));
