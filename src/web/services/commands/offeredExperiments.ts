import {
  createExperimentScenario,
  getExperiments,
  playExperiment,
} from '#engine/session/experiments/experiments';
import type { ClusterSettings } from '#protocols/api/settings';
import { showPanel } from '../layout';
import type { PageSession } from '../pageSession';

export interface OfferedExperiment {
  readonly title: string;
  readonly summary: string;
  /** Replaces the run with a short one that plays by itself, and shows the diagram that it is about. */
  play(): void;
}

/** The experiments for a cluster's protocol and number of servers. */
export function offerExperiments(
  session: PageSession,
  cluster: ClusterSettings,
): readonly OfferedExperiment[] {
  return getExperiments(cluster.protocol).map((experiment) => ({
    title: experiment.title,
    summary: experiment.summary,
    play(): void {
      const scenario = createExperimentScenario(experiment, cluster);
      playExperiment(session, scenario, () => showPanel(session.layout, experiment.panel));
    },
  }));
}
