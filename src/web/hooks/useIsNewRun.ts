import { isNewRun } from '#engine/session/state/isNewRun';
import { useSession } from './useSession.ts';

export const useIsNewRun = (): boolean => useSession(isNewRun);
