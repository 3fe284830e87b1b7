import type { ReactElement } from 'react';
import { BranchesPopover } from '../../../dialogs/compare/branches/BranchesPopover';
import { PanelMenu } from '../../../page/components/Panel';
import { NetworkMenu } from '../../../panels/cluster/NetworkMenu';
import { ExplainValueButton, LogFieldToggles } from '../../../panels/log/LogTools';
import { PictureSwitch } from '../../../panels/timeline/PictureSwitch';
import { FollowButton, TimelineToggles } from '../../../panels/timeline/TimelineToolbar';
import { useTimelineView } from '../../../panels/timeline/useTimelineView';
import { MenuHeading } from '../../../ui/Menu';
import { NextActionHint } from '../playback/NextActionHint';
import { SafetyStatus } from '../toolbar/SafetyStatus';
import { useShowsPhonePicture } from '../useShowsOnePicture';

/** The tools of all diagrams in the sandbox's picture. */
export function PictureToolbar({
  offersCluster,
}: {
  readonly offersCluster: boolean;
}): ReactElement {
  const view = useTimelineView();
  const hasBranches = useShowsPhonePicture();
  return (
    <div className="picture-toolbar">
      <PictureSwitch offersCluster={offersCluster} />
      <NextActionHint />
      <FollowButton view={view} />
      <SafetyStatus />
      {hasBranches && <BranchesPopover />}
      <ExplainValueButton />
      <NetworkMenu />
      <PanelMenu label="Show">
        <MenuHeading>In the timeline</MenuHeading>
        <TimelineToggles view={view} />
        <MenuHeading>In the log</MenuHeading>
        <LogFieldToggles />
      </PanelMenu>
    </div>
  );
}
