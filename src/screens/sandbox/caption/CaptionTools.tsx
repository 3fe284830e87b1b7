import type { ReactElement } from 'react';
import { useStore } from 'zustand';
import { BranchesPopover } from '../../../dialogs/compare/branches/BranchesPopover';
import { BackToLatestButton, GoThereButton } from '../../../page/components/VisitButtons';
import { WayBackButton } from '../../../page/course/WayBackButton';
import { useEmbeddedIn } from '../../../page/hooks/useEmbeddedIn';
import { useIsNewRun } from '../../../page/hooks/useIsNewRun';
import { useSessionPart } from '../../../page/hooks/useSession';
import { getGridColumns } from '../../../page/layout';
import { NetworkFaults } from '../../../panels/cluster/NetworkMenu';
import { ExplainValueButton } from '../../../panels/log/LogTools';
import { PictureSwitch } from '../../../panels/timeline/PictureSwitch';
import { FollowButton } from '../../../panels/timeline/TimelineTools';
import { useTimelineView } from '../../../panels/timeline/useTimelineView';
import { FullPageLink } from '../../presentation/embed/FullPageLink';
import { DetailsToggle } from '../toolbar/DetailsToggle';
import { SafetyStatus } from '../toolbar/SafetyStatus';
import { useShowsOnePicture } from '../useShowsOnePicture';
import './captionTools.css';

/** What stands beside the caption: the picture's switch, and the state of the run. */
export function CaptionTools(): ReactElement {
  const isEmbedded = useEmbeddedIn() !== null;
  const hasTimeline = useStore(
    useSessionPart('layout'),
    (layout) => getGridColumns(layout)?.flat().includes('Timeline') ?? true,
  );
  const showsOnePicture = useShowsOnePicture();
  const isNewRun = useIsNewRun();
  const view = useTimelineView();
  return (
    <div className="caption-tools">
      {hasTimeline && <PictureSwitch offersCluster={showsOnePicture} />}
      {isEmbedded && (
        <div className="embed-commands">
          <FullPageLink />
          <DetailsToggle />
        </div>
      )}
      <div className="run-status">
        {!isEmbedded && <WayBackButton />}
        {!isEmbedded && <NetworkFaults />}
        {hasTimeline && <FollowButton view={view} />}
        <GoThereButton />
        <BackToLatestButton />
        <BranchesPopover />
        {showsOnePicture && !isNewRun && <ExplainValueButton />}
        <SafetyStatus />
      </div>
    </div>
  );
}
