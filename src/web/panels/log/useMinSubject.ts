import { getMinSubject, type MinSubject } from './sandboxLog.ts';
import { useSessionLists } from './useSessionLists.ts';

/**
 * Returns the options that decide which server's Min (its first kept slot) a log explains. It lets
 * a log outside the sandbox explain Min in the same way as the sandbox's log.
 */
export function useMinSubject(): MinSubject {
  return useSessionLists(getMinSubject);
}
