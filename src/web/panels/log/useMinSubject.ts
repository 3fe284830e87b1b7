import { getMinSubject, type MinSubject } from './sandboxLog.ts';
import { useSessionLists } from './useSessionLists.ts';

/** For a log that is not the sandbox's, but explains Min as that does. */
export function useMinSubject(): MinSubject {
  return useSessionLists(getMinSubject);
}
