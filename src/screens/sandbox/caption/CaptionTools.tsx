import type { ReactElement } from 'react';
import { BranchesPopover } from '../../../dialogs/compare/branches/BranchesPopover';
import { WayBackButton } from '../../../page/course/WayBackButton';
import { useEmbeddedIn } from '../../../page/hooks/useEmbeddedIn';
import { useIsNewRun } from '../../../page/hooks/useIsNewRun';
import { useHasDetails } from '../../../page/hooks/useSession';
import { NetworkFaults } from '../../../panels/cluster/NetworkMenu';
import { ExplainValueButton } from '../../../panels/log/LogTools';
import { PictureSwitch } from '../../../panels/timeline/PictureSwitch';
import { FollowButton } from '../../../panels/timeline/TimelineToolbar';
import { useTimelineView } from '../../../panels/timeline/useTimelineView';
import { FullPageLink } from '../../presentation/embed/FullPageLink';
import { DetailsToggle } from '../toolbar/DetailsToggle';
import { RunSettings } from '../toolbar/RunSettings';
import { SafetyStatus } from '../toolbar/SafetyStatus';
import { useShowsOnePicture } from '../useShowsOnePicture';
import './captionTools.css';

/** What stands beside the caption: the picture's switch or the scenario, and the state of the run. */
export function CaptionTools(): ReactElement {
  const isEmbedded = useEmbeddedIn() !== null;
  const hasDetails = useHasDetails();
  const showsOnePicture = useShowsOnePicture();
  const isNewRun = useIsNewRun();
  const view = useTimelineView();
  return (
    <div className="caption-tools">
      {showsOnePicture && <PictureSwitch offersCluster />}
      {hasDetails && !isEmbedded && <RunSettings />}
      {isEmbedded && (
        <div className="embed-commands">
          <FullPageLink />
          <DetailsToggle />
        </div>
      )}
      <div className="run-status">
        {!isEmbedded && <WayBackButton />}
        {!isEmbedded && <NetworkFaults />}
        {showsOnePicture && <FollowButton view={view} />}
        <BranchesPopover />
        {showsOnePicture && !isNewRun && <ExplainValueButton />}
        <SafetyStatus />
      </div>
    </div>
  );
}
