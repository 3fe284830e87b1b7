import { getRequestForm, type RequestForm } from '#engine/scenario/runKinds';
import { usePuzzle } from './usePuzzle.ts';
import { useSession } from './useSession.ts';

/** The open run's request form. A puzzle has none, because its script sends all the requests. */
export function useRequestForm(): RequestForm | null {
  const form = useSession(({ scenario }) => getRequestForm(scenario));
  return usePuzzle() ? null : form;
}
