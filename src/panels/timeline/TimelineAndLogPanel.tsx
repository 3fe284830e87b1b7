import type { ReactElement } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { getFocusedLanes } from '../../diagram-models/timeline/focusedTimeline';
import { ThrottledRender } from '../../page/components/ThrottledRender';
import { useHasDetails, useSession, useSessionPart } from '../../page/hooks/useSession';
import { findLatestContest } from '../../session/explanation/contest';
import { SANDBOX_ROOM } from '../../ui/diagrams/rowScale';
import { TimelineWithLog } from '../../ui/diagrams/TimelineWithLog';
import { LogPanel, useLogMeasures } from '../log/LogPanel';
import { TimelinePanel } from './TimelinePanel';
import './timelineAndLogPanel.css';

/** The sandbox's main picture. Its two regions take turns to render while the run moves fast. */
export function TimelineAndLogPanel(): ReactElement {
  const lanes = useSession(useShallow(getFocusedLanes));
  const serverCount = useSession(({ snapshot }) => snapshot.world.nodes.length);
  const records = useSessionPart('record');
  const hasDetails = useHasDetails();
  const isContest = useSession(
    (state) => !hasDetails && findLatestContest({ ...state, records }) !== null,
  );
  const room = SANDBOX_ROOM[isContest ? 'contest' : 'request'];
  return (
    <div className="timeline-and-log">
      <TimelineWithLog
        lanes={lanes}
        serverCount={serverCount}
        log={useLogMeasures(room.usedColumns)}
        timelineWidth={room.timelineWidth}
        renderTimeline={(rows) => (
          <ThrottledRender pace="close">
            <TimelinePanel rows={rows} />
          </ThrottledRender>
        )}
        renderLog={(rows) => (
          <ThrottledRender pace="close">
            <LogPanel rows={rows} />
          </ThrottledRender>
        )}
      />
    </div>
  );
}
