import type { ReactElement } from 'react';
import { usePageSession, useSession } from '../../../../page/hooks/useSession';
import { type PanelName, showPanel } from '../../../../page/layout';
import type { Scenario } from '../../../../scenario/format';
import {
  createExperimentScenario,
  getExperiments,
  playExperiment,
} from '../../../../session/experiments/experiments';
import { SeeBugMenu } from './SeeBugMenu';
import './experiments.css';

/** Each button replaces the run with a short one that plays by itself, and shows the diagram that it is about. */
export function Experiments({ onStart }: { onStart(): void }): ReactElement {
  const session = usePageSession();
  const cluster = useSession((state) => state.scenario.cluster);

  function play(scenario: Scenario, panel: PanelName): void {
    playExperiment(session, scenario, () => showPanel(session.layout, panel));
    onStart();
  }

  return (
    // biome-ignore lint/a11y/useSemanticElements: these are not form fields
    <div className="experiments" role="group" aria-label="Experiments">
      <span className="experiments-label">Try:</span>
      {getExperiments(cluster.protocol).map((experiment) => (
        <button
          key={experiment.title}
          type="button"
          className="experiment"
          onClick={() => play(createExperimentScenario(experiment, cluster), experiment.panel)}
        >
          {experiment.title}
        </button>
      ))}
      <SeeBugMenu onPlay={(scenario) => play(scenario, 'Cluster')} />
    </div>
  );
}
