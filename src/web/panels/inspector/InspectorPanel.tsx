import type { ReactElement } from 'react';
import { useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { getStatecharts } from '#engine/session/views/statecharts';
import { Panel } from '../../components/Panel';
import { useSizeInEm } from '../../design-system/useSizeInEm';
import { useSession, useSessionPart } from '../../hooks/useSession';
import { useSubject } from '../../hooks/useSubject';
import { EventInspector } from './EventInspector';
import { MessageInspector } from './MessageInspector';
import { RoleButtons } from './RoleButtons';
import { RoleStepView } from './RoleStepView';
import { SlotInspector } from './SlotInspector';
import { SubjectBar } from './SubjectBar';
import './inspectorPanel.css';
import './roleStep.css';

/** One step of one role: the one that the caption is about, unless the user has selected another. */
export function InspectorPanel(): ReactElement {
  const subject = useSubject();
  const selection = useSession((state) => state.selection);
  const trace = useSession((state) => state.trace);
  const wantsChart = useStore(useSessionPart('layout'), ({ details }) => details.showsChart);
  const protocol = useSession(({ snapshot }) => snapshot.protocol);
  const [scroller, size] = useSizeInEm<HTMLDivElement>();
  const { server, seq, role, describedEvent } = subject;
  const message = selection?.kind === 'message' ? trace.messages[selection.id - 1] : undefined;
  const showsSlot = selection?.kind === 'instance';
  const hasChart = !showsSlot && getStatecharts(protocol).some((chart) => chart.role === role);
  const showsChart = hasChart && wantsChart;
  const showsEvent = !message && !showsSlot && (role === null || selection?.kind === 'event');

  // The answer is at the top, so another subject starts there. Asking the element would force a layout on every step.
  const isScrolled = useRef(false);
  // biome-ignore lint/correctness/useExhaustiveDependencies: see above
  useEffect(() => {
    if (isScrolled.current) scroller.current?.scrollTo({ top: 0 });
  }, [server, seq, role, selection, subject.isPinned || describedEvent]);

  // A selected message's own answer comes before the chart.
  const followsState = showsChart && !message;
  // biome-ignore lint/correctness/useExhaustiveDependencies: each of these can move the current state
  useEffect(() => {
    if (followsState && scroller.current) revealCurrentState(scroller.current);
  }, [followsState, server, seq, role, selection, describedEvent, subject.lastEvent, size.height]);

  const roleStep = !showsSlot && role !== null && (
    <RoleStepView subject={subject} role={role} showsChart={showsChart} size={size} />
  );
  return (
    <Panel name="Inspector">
      <div
        ref={scroller}
        className="inspector"
        data-tall={showsChart}
        onScroll={({ currentTarget }) => {
          isScrolled.current = currentTarget.scrollTop > 0;
        }}
      >
        <SubjectBar
          server={server}
          role={showsSlot ? null : role}
          isPinned={subject.isPinned}
          hasChart={hasChart}
          showsSlot={showsSlot}
        />
        {showsSlot ? <SlotInspector seq={seq} /> : <RoleButtons subject={subject} />}
        {message ? (
          <MessageInspector key={message.id} message={message}>
            {roleStep}
          </MessageInspector>
        ) : (
          roleStep
        )}
        {showsEvent && describedEvent !== null && <EventInspector eventIndex={describedEvent} />}
      </div>
    </Panel>
  );
}

/** In a low window a chart is higher than the Inspector. Scrolls only that, and only downwards. */
function revealCurrentState(inspector: HTMLElement): void {
  const state = inspector.querySelector('.machine-state[aria-current]')?.getBoundingClientRect();
  if (!state) return;
  const margin = state.height / 2;
  const hidden = state.bottom + margin - inspector.getBoundingClientRect().bottom;
  if (hidden > 0) inspector.scrollTop += hidden;
}
