import { isNewRun } from '#engine/session/state/isNewRun';
import { useSession } from './useSession';

export const useIsNewRun = (): boolean => useSession(isNewRun);
