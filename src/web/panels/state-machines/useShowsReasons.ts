import { useSession } from '../../hooks/useSession.ts';

/**
 * Whether the state machines show the reasons for their transitions. The reasons are hidden while
 * the run plays with *Keep sending* on, because they would change too quickly to read.
 */
export function useShowsReasons(): boolean {
  return useSession(({ playing, keepsSending }) => !(playing && keepsSending));
}
