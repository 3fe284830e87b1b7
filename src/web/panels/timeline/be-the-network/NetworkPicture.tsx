import type { ReactElement, ReactNode } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { BarePanelsContext } from '../../../components/Panel.tsx';
import { TimelineWithLog } from '../../../diagrams/TimelineWithLog.tsx';
import { useSession } from '../../../hooks/useSession.ts';
import { TimelinePanel } from '../TimelinePanel.tsx';
import { AcceptorTable } from './AcceptorTable.tsx';
import { NETWORK_ROOM, TABLE_MEASURES } from './networkRoom.ts';
import '../timelineAndLogPanel.css';
import './networkPicture.css';

interface NetworkPictureProps {
  readonly isStacked: boolean;
  /**
   * An element to render after the timeline in the same CSS grid, when the table is stacked below
   * the timeline.
   */
  readonly children?: ReactNode;
}

/** The timeline and the acceptors' table, side by side or one above the other. */
export function NetworkPicture({ isStacked, children }: NetworkPictureProps): ReactElement {
  const lanes = useSession(
    useShallow(({ snapshot }) => snapshot.world.nodes.map(({ address }) => address)),
  );
  return (
    <BarePanelsContext value={true}>
      {isStacked ? (
        <>
          <TimelinePanel />
          {children}
          <AcceptorTable />
        </>
      ) : (
        <div className="timeline-and-log network-picture">
          <TimelineWithLog
            lanes={lanes}
            serverCount={lanes.length}
            log={TABLE_MEASURES}
            room={NETWORK_ROOM}
            renderTimeline={(rows) => <TimelinePanel rows={rows} />}
            renderLog={(rows) => <AcceptorTable rows={rows} />}
          />
        </div>
      )}
    </BarePanelsContext>
  );
}
