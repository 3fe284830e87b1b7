import { useSession } from './useSession';

/** Whether the run has no script, and the user has done nothing in it yet. */
export function useIsNewRun(): boolean {
  return useSession(({ scenario, trace, undoable }) => {
    const hasActions = undoable > 0 || trace.requests.length > 0 || trace.actions.length > 0;
    return scenario.script.length === 0 && !hasActions;
  });
}
