import { type ReactElement, useState } from 'react';
import { CommandButton } from '../../../page/components/CommandButton';
import { useSessionPart } from '../../../page/hooks/useSession';
import { NetworkMenu } from '../../../panels/cluster/NetworkMenu';
import { DetailsToggle } from './DetailsToggle';
import { ClusterPickers } from './experiments/ClusterPickers';
import { ExperimentsMenu } from './experiments/ExperimentsMenu';
import { MoreMenu } from './MoreMenu';
import './foldedControls.css';
import './toolbar.css';

/** The sandbox's part of the header: what to run, and the commands for the whole run. */
export function Toolbar(): ReactElement {
  const layout = useSessionPart('layout');
  // Only a phone folds anything, upright or sideways.
  // A link to 'bench' starts unfolded, because browser scripts expect every control.
  const [isFolded, setFolded] = useState(() => {
    const { view, hasSideTabs } = layout.getState();
    return view !== 'bench' || hasSideTabs;
  });
  return (
    <div className="sandbox-toolbar">
      <button
        type="button"
        className="button button-plain controls-toggle"
        title="Show or hide the less common controls"
        aria-expanded={!isFolded}
        onClick={() => setFolded(!isFolded)}
      >
        Controls
      </button>
      <div className="sandbox-pickers">
        <ClusterPickers />
      </div>
      <ExperimentsMenu />
      <NetworkMenu />
      <CommandButton command="stage" className="button-plain">
        Present
      </CommandButton>
      <DetailsToggle />
      <MoreMenu />
    </div>
  );
}
