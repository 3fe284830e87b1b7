import { type ReactNode, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { ThrottledRender } from '../../../page/components/ThrottledRender';
import { useDownload, usePrefetch } from '../../../page/hooks/useDownload';
import { useSession, useSessionPart } from '../../../page/hooks/useSession';
import { getPickedServer } from '../../../panels/state-machines/pickedServer';
import { SandboxMachineStrip } from '../../../panels/state-machines/SandboxMachineStrip';
import type { ServerRole } from '../../../panels/state-machines/useCodeDialog';
import { BREAKPOINTS } from '../../../ui/breakpoints';
import { useMediaQuery } from '../../../ui/useMediaQuery';
import type { PictureFit } from './fitPicture';

const loadLiveCharts = () => import('../../../panels/state-machines/liveCharts');

const HAS_ROOM_AT_SIDE = '(min-width: 1280px)';

interface Machines {
  /** The strip, or all statecharts. */
  readonly below: ReactNode;
  /** The chart that is open over the log, if any. */
  readonly side: ReactNode;
}

/** The state machines, in the places that the window has for them. */
export function useMachines(fit: PictureFit): Machines {
  const layout = useSessionPart('layout');
  const isHidden = useStore(layout, ({ hidden }) => hidden.includes('State machines'));
  const isFolded = useStore(layout, ({ areChartsFolded }) => areChartsFolded);
  const setFolded = (areChartsFolded: boolean): void => layout.setState({ areChartsFolded });
  // In a low window the strip follows the diagrams out of view, so a brief one would gain nothing.
  const isLow = useMediaQuery(BREAKPOINTS.low);
  const hasRoomAtSide = useMediaQuery(HAS_ROOM_AT_SIDE) && !fit.isStacked;
  const [opened, open] = useState<ServerRole | null>(null);
  const picked = useSession(getPickedServer);
  const protocol = useSession(({ snapshot }) => snapshot.protocol);
  const serverCount = useSession(({ snapshot }) => snapshot.world.nodes.length);
  // biome-ignore lint/correctness/useExhaustiveDependencies: another cluster may lack the server or the role
  useEffect(() => open(null), [protocol, serverCount]);
  const showsAll = !isHidden && fit.hasRoomForCharts && !isFolded;
  const showsSide = !isHidden && !showsAll && hasRoomAtSide && opened !== null;
  const shown = showsSide && opened ? { ...opened, server: picked ?? opened.server } : null;
  const charts = useDownload(showsAll || showsSide ? loadLiveCharts : null, fold);
  usePrefetch(loadLiveCharts);

  function fold(): void {
    open(null);
    setFolded(true);
  }

  if (isHidden) return { below: null, side: null };
  return {
    below: (
      <ThrottledRender pace="legible">
        {showsAll ? (
          <div className="picture-charts">
            {charts && <charts.AllCharts hasRoomForAll={fit.hasRoomForAllCharts} onFold={fold} />}
          </div>
        ) : (
          <SandboxMachineStrip
            isBrief={fit.hasBriefStrip && !isLow}
            side={hasRoomAtSide ? { shown, show: open } : null}
            onUnfold={fit.hasRoomForCharts ? () => setFolded(false) : null}
          />
        )}
      </ThrottledRender>
    ),
    side: shown && charts && (
      <ThrottledRender pace="legible">
        <charts.SideChart {...shown} onClose={() => open(null)} />
      </ThrottledRender>
    ),
  };
}
