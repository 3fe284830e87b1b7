import { ChevronDown, ChevronUp } from 'lucide-react';
import type { ReactElement, ReactNode } from 'react';
import { useId } from 'react';
import { useStore } from 'zustand';
import { BarePanelsContext, Panel } from '../../../components/Panel';
import { InViewContext, ThrottledRender } from '../../../components/ThrottledRender';
import { getTabPanelProps, TabBar } from '../../../design-system/TabBar';
import { useIsOnScreen } from '../../../design-system/useIsOnScreen';
import { CountersBar } from '../../../dialogs/compare/CountersBar';
import { useDownload } from '../../../hooks/useDownload';
import { useSessionPart } from '../../../hooks/useSession';
import { EventsPanel } from '../../../panels/events/EventsPanel';
import { RequestList } from '../../../panels/key-value/RequestList';
import type { DrawerState } from '../../../services/details';
import { updateDetails } from '../../../services/layout';
import { PlaybackClock } from '../playback/PlaybackClock';
import { RunUntilMenu } from '../playback/RunUntilMenu';
import { ExperimentButtons } from '../toolbar/experiments/ExperimentButtons';
import { RunSettings } from './RunSettings';
import './drawer.css';

const loadHistory = () => import('../../../panels/safety/history/CallHistoryTab');

const TABS = [
  { id: 'events', label: 'Events' },
  { id: 'requests', label: 'Requests' },
];

/** The row under the picture, which opens to the run's events or its clients' requests. */
export function Drawer({ hasSidebar }: { readonly hasSidebar: boolean }): ReactElement {
  const layout = useSessionPart('layout');
  const drawer = useStore(layout, ({ details }) => details.drawer);
  const setDrawer = (next: DrawerState): void => updateDetails(layout, { drawer: next });
  const history = useDownload(drawer === 'requests' ? loadHistory : null, () =>
    setDrawer('events'),
  );
  const prefix = useId();
  // On a phone the drawer lies far below the picture, where it need not follow every step.
  const [body, isOnScreen] = useIsOnScreen<HTMLDivElement>();
  const isOpen = drawer !== 'closed';
  const tab = drawer === 'low' ? 'events' : drawer;
  return (
    <div className="drawer" data-state={drawer}>
      <RunTools isBrief={!isOpen} hasSidebar={hasSidebar}>
        <button
          type="button"
          className="button button-plain button-icon"
          aria-label={isOpen ? 'Close the drawer' : 'Open the drawer'}
          onClick={() => setDrawer(isOpen ? 'closed' : 'events')}
        >
          {isOpen ? <ChevronDown aria-hidden="true" /> : <ChevronUp aria-hidden="true" />}
        </button>
        <TabBar
          name="Drawer"
          prefix={prefix}
          tabs={TABS}
          open={tab}
          isManual
          onOpen={(id) => setDrawer(id as DrawerState)}
        />
      </RunTools>
      <div ref={body} className="drawer-body" hidden={!isOpen} {...getTabPanelProps(prefix, tab)}>
        <InViewContext value={isOnScreen}>
          <ThrottledRender pace="legible">
            <BarePanelsContext value={true}>
              {tab === 'events' && <EventsPanel />}
              {history && (
                <Panel name="Requests">
                  <div className="drawer-requests">
                    <RequestList />
                    <div>
                      <div className="safety">
                        <history.CallHistoryTab />
                      </div>
                    </div>
                  </div>
                </Panel>
              )}
            </BarePanelsContext>
          </ThrottledRender>
        </InViewContext>
      </div>
    </div>
  );
}

interface RunToolsProps {
  /** Leaves out the experiments and the counters. */
  readonly isBrief?: boolean;
  /** The sidebar has the experiments already. */
  readonly hasSidebar?: boolean;
  readonly children?: ReactNode;
}

/** The clock, the counters and the controls for the whole run. */
export function RunTools({ isBrief = false, hasSidebar, children }: RunToolsProps): ReactElement {
  // Neither an embed nor the editor may replace its run.
  const mayReplaceRun = useStore(
    useSessionPart('layout'),
    ({ view, embeddedIn }) => view === 'bench' && embeddedIn === null,
  );
  return (
    <ThrottledRender pace="close">
      <div className="run-tools" data-one-row={!mayReplaceRun}>
        <div className="details-row">
          {children}
          <PlaybackClock />
          <RunUntilMenu />
          {mayReplaceRun && <RunSettings />}
        </div>
        {!isBrief && (
          <div className="details-row">
            {mayReplaceRun && !hasSidebar && <ExperimentButtons />}
            <CountersBar />
          </div>
        )}
      </div>
    </ThrottledRender>
  );
}
