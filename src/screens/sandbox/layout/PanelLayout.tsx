import { type ReactElement, useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { getAllLanes } from '../../../diagram-models/timeline/buildTimelineModel';
import type { Size } from '../../../lib/geometry';
import { panelSizeStorage } from '../../../page/browser';
import { InViewContext } from '../../../page/components/ThrottledRender';
import { useHasDetails, useSession, useSessionPart } from '../../../page/hooks/useSession';
import {
  getShownPanels,
  hasRequestsInDock,
  type PanelGroup,
  type PanelName,
} from '../../../page/layout';
import { useIsOnScreen } from '../../../ui/useIsOnScreen';
import type { ScreenShape } from './arrangePanels';
import { arrangeColumns, arrangePanels, DEFAULT_DETAILS_WIDTH, listPanels } from './arrangePanels';
import { SplitView } from './SplitView';
import { TabbedPanels } from './TabbedPanels';
import { useScreenShape } from './useScreenShape';
import './panelLayout.css';

export { ALL_PANELS } from './allPanels';

/** The sandbox's panels, arranged to fit the window. */
export function PanelLayout(): ReactElement {
  const hasClerks = useSession(({ snapshot }) => snapshot.world.clerks.length > 0);
  const layout = useStore(useSessionPart('layout'));
  const shape = useScreenShape();
  const [detailsWidth] = useState(loadDetailsWidth);
  const picture = usePictureSize(shape);
  if (layout.full) return <TabbedPanels panels={[layout.full]} />;
  const shown = getShownPanels(layout, hasClerks && !hasRequestsInDock(layout));
  if (shape === 'narrow') return <PanelList shown={shown} />;
  const split = layout.columns
    ? arrangeColumns(layout.columns, shown)
    : arrangePanels(shown, layout.hasSideTabs, { shape, detailsWidth, picture });
  return <SplitView key={split.storageKey} split={split} />;
}

/** A phone has the height for so many lanes and rows of the log at once. */
const MAX_PHONE_SERVERS = 3;

function PanelList({ shown }: { readonly shown: readonly PanelName[] }): ReactElement {
  const layout = useSessionPart('layout');
  const list = useRef<HTMLDivElement>(null);
  const serverCount = useSession(({ snapshot }) => snapshot.world.nodes.length);
  const hasDetails = useHasDetails();
  const fitsPicture = serverCount <= MAX_PHONE_SERVERS && !hasDetails;
  // A requested panel may be scrolled out of view. Details opens at the top of the list.
  useEffect(
    () =>
      layout.subscribe(({ view, front }, before) => {
        if (view === before.view && front === before.front) return;
        requestAnimationFrame(() => {
          const pane = list.current?.querySelector(`[data-pane="${front[0]}"]`);
          if (pane && front !== before.front) pane.scrollIntoView({ block: 'nearest' });
          else list.current?.scrollTo({ top: 0 });
        });
      }),
    [layout],
  );
  return (
    <div ref={list} className="panel-list" data-fits-picture={fitsPicture}>
      {listPanels(shown).map(({ id, panels }) => (
        <ListedPane key={id} id={id} panels={panels} />
      ))}
    </div>
  );
}

function ListedPane({
  id,
  panels,
}: {
  readonly id: string;
  readonly panels: PanelGroup;
}): ReactElement {
  const [ref, isOnScreen] = useIsOnScreen<HTMLDivElement>();
  return (
    <div ref={ref} data-pane={id}>
      <InViewContext value={isOnScreen}>
        <TabbedPanels panels={panels} />
      </InViewContext>
    </div>
  );
}

/** More servers leave too little height for their rows, and for the cluster below them. */
const MAX_JOINED_SERVERS = 5;

/** The least size of the joined picture, in pixels; null if the window has no room for it. */
function usePictureSize(shape: ScreenShape): Size | null {
  const serverCount = useSession(({ snapshot }) => snapshot.world.nodes.length);
  const laneCount = useSession(({ snapshot }) => getAllLanes(snapshot).length);
  const hasDetails = useHasDetails();
  if (serverCount > MAX_JOINED_SERVERS || (shape === 'medium' && hasDetails)) return null;
  return { width: 700, height: 100 + 23 * Math.max(laneCount, serverCount + 1) };
}

/** Earlier releases saved the widths of three columns. The last applies until its divider is moved. */
function loadDetailsWidth(): number {
  const saved = panelSizeStorage.getItem('react-resizable-panels:desk');
  return JSON.parse(saved ?? '{}').right ?? DEFAULT_DETAILS_WIDTH;
}
