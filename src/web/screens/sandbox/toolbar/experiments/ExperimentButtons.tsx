import type { ReactElement } from 'react';
import { Menu } from '../../../../design-system/Menu';
import { BugMenuItems } from './BugMenuItems';
import { isMainExperiment, useExperiments } from './useExperiments';
import './experiments.css';

/** The main experiments in one line, for Details and the cluster's picture. */
export function ExperimentButtons(): ReactElement {
  const experiments = useExperiments().filter(isMainExperiment);
  return (
    <div className="experiment-buttons">
      {experiments.map(({ title, summary, play }) => (
        <button key={title} type="button" className="button" title={summary} onClick={play}>
          {title}
        </button>
      ))}
      <Menu
        side="top"
        trigger={
          <button type="button" className="button">
            See a bug
          </button>
        }
      >
        <BugMenuItems />
      </Menu>
    </div>
  );
}
