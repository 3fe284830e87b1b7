import { isBeTheNetwork } from '#engine/scenario/runKinds';
import { useSession } from './useSession.ts';

export const useIsBeTheNetwork = (): boolean =>
  useSession(({ scenario }) => isBeTheNetwork(scenario));
