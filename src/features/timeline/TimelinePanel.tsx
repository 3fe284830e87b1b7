import { useMemo } from 'react';
import { Panel } from '../../page/components/Panel';
import { usePageSession, useSession } from '../../page/hooks/useSession';
import { getProposeCallLabel } from '../../session/selectors/protocolLabels';
import { useElementSize } from '../../ui/useElementSize';
import { TimelineDiagram } from './TimelineDiagram';
import { TimelineLegend } from './TimelineLegend';
import { TimelineToolbar } from './TimelineToolbar';
import { createSessionViewport, useViewportSync, ViewportProvider } from './viewportHooks';
import './timelinePanel.css';
import './messageArrows.css';

/**
 * The space-time diagram: a lane for each server, virtual time running to the right, and an arrow
 * for each message.
 */
export function TimelinePanel() {
  const session = usePageSession();
  const viewport = useMemo(() => createSessionViewport(session), [session]);
  const [containerRef, size] = useElementSize<HTMLDivElement>();
  // The probe is 100 px wide at text scale 1.
  const [probe, { width: probeWidth }] = useElementSize<HTMLSpanElement>();
  useViewportSync(viewport);
  return (
    <Panel name="Timeline" tools={<TimelineToolbar viewport={viewport} />}>
      <div className="tl">
        <span ref={probe} className="tl-probe" aria-hidden="true" />
        <div ref={containerRef} className="tl-space">
          {size.height > 0 && probeWidth > 0 && (
            <ViewportProvider value={viewport}>
              <TimelineDiagram size={size} textScale={probeWidth / 100} />
            </ViewportProvider>
          )}
          <EmptyHint />
        </div>
        <TimelineLegend />
      </div>
    </Panel>
  );
}

function EmptyHint() {
  const isEmpty = useSession(
    ({ eventIndex, trace }) =>
      !trace.messages.some(({ sentEventIndex }) => sentEventIndex <= eventIndex) &&
      trace.marks.every((m) => m.eventIndex > eventIndex),
  );
  const call = useSession(({ snapshot }) => getProposeCallLabel(snapshot.protocol));
  return (
    isEmpty && (
      <p className="tl-empty">Nothing has been sent yet: press Play, or call {call} at a server.</p>
    )
  );
}
