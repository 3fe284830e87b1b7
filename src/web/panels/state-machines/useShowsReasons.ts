import { useSession } from '../../hooks/useSession.ts';

/** Whether the machines give the reasons for their transitions. While Keep sending plays, these change too quickly to be read. */
export function useShowsReasons(): boolean {
  return useSession(({ playing, keepsSending }) => !(playing && keepsSending));
}
