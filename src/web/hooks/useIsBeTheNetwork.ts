import { isBeTheNetwork } from '#engine/scenario/runKinds';
import { isByHand } from '#engine/session/state/byHand';
import { useSession } from './useSession.ts';

export const useIsBeTheNetwork = (): boolean =>
  useSession(({ scenario }) => isBeTheNetwork(scenario));

/** Whether the user has taken over a Multi-Paxos run with *Be the network*. */
export const useIsByHand = (): boolean => useSession(isByHand);
