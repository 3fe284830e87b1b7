import type { ReactElement } from 'react';
import { useStore } from 'zustand';
import { CountersBar } from '../../../dialogs/compare/CountersBar';
import { useSessionPart } from '../../../page/hooks/useSession';
import { ExperimentButtons } from '../toolbar/experiments/ExperimentButtons';
import { PlaybackClock } from './PlaybackClock';
import { RunUntilMenu } from './RunUntilMenu';

/** The row that Details adds: the experiments, the counters and the clock. */
export function DetailsRow(): ReactElement {
  // Neither an embed nor the editor may replace its run.
  const offersExperiments = useStore(
    useSessionPart('layout'),
    ({ view, embeddedIn }) => view === 'bench' && embeddedIn === null,
  );
  return (
    <div className="details-row">
      {offersExperiments && <ExperimentButtons />}
      <CountersBar />
      <RunUntilMenu />
      <PlaybackClock />
    </div>
  );
}
