import { usePageSession, useSession } from '../../../../page/hooks/useSession';
import { showPanel } from '../../../../page/layout';
import {
  createExperimentScenario,
  getExperiments,
  playExperiment,
} from '../../../../session/experiments/experiments';

/** Where room is short, the later experiments are only in the menu. */
export const MAIN_EXPERIMENT_COUNT = 3;

interface OfferedExperiment {
  readonly title: string;
  readonly summary: string;
  /** Replaces the run with a short one that plays by itself, and shows the diagram that it is about. */
  play(): void;
}

/** The experiments for the current protocol and number of servers. */
export function useExperiments(): readonly OfferedExperiment[] {
  const session = usePageSession();
  const cluster = useSession((state) => state.scenario.cluster);
  return getExperiments(cluster.protocol).map((experiment) => ({
    title: experiment.title,
    summary: experiment.summary,
    play(): void {
      const scenario = createExperimentScenario(experiment, cluster);
      playExperiment(session, scenario, () => showPanel(session.layout, experiment.panel));
    },
  }));
}
