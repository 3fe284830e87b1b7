import type { ReactElement } from 'react';
import { CommandButton } from '../../../page/components/CommandButton';
import { ControlsToggle } from '../../../page/components/ControlsToggle';
import { useSessionPart } from '../../../page/hooks/useSession';
import { showsAllDetails } from '../../../page/layout';
import { NetworkMenu } from '../../../panels/cluster/NetworkMenu';
import { BREAKPOINTS } from '../../../ui/breakpoints';
import { useMediaQuery } from '../../../ui/useMediaQuery';
import { DetailsToggle } from './DetailsToggle';
import { ClusterPickers } from './experiments/ClusterPickers';
import { ExperimentsMenu } from './experiments/ExperimentsMenu';
import { MoreMenu } from './MoreMenu';
import { SlotsMenu } from './SlotsMenu';
import './toolbar.css';

/** The sandbox's part of the header: what to run, and the commands for the whole run. */
export function Toolbar(): ReactElement {
  const showsAll = showsAllDetails(useSessionPart('layout').getState());
  const isPhone = useMediaQuery(BREAKPOINTS.phone);
  return (
    <div className="sandbox-toolbar">
      {/* A link to 'bench' starts unfolded, because browser scripts expect every control. */}
      <ControlsToggle startsFolded={!showsAll} />
      <div className="sandbox-pickers">
        <ClusterPickers />
      </div>
      <ExperimentsMenu />
      {isPhone && <SlotsMenu />}
      <NetworkMenu />
      <CommandButton command="stage" className="button-plain">
        Present
      </CommandButton>
      <DetailsToggle />
      <MoreMenu />
    </div>
  );
}
