import { usePageSession, useSession } from '../../../../hooks/useSession';
import {
  type OfferedExperiment,
  offerExperiments,
} from '../../../../services/commands/offeredExperiments';

/** Where room is short, the later experiments are only in the menu. */
export const MAIN_EXPERIMENT_COUNT = 3;

/** The experiments for the current protocol and number of servers. */
export function useExperiments(): readonly OfferedExperiment[] {
  const session = usePageSession();
  const cluster = useSession((state) => state.scenario.cluster);
  return offerExperiments(session, cluster);
}
