import type { ReactElement } from 'react';
import { useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { getStatecharts } from '#engine/session/views/statecharts';
import { Panel } from '../../components/Panel.tsx';
import { useSizeInEm } from '../../design-system/useSizeInEm.ts';
import { useSession, useSessionPart } from '../../hooks/useSession.ts';
import { useSubject } from '../../hooks/useSubject.ts';
import { EventInspector } from './EventInspector.tsx';
import { MessageInspector } from './MessageInspector.tsx';
import { RoleButtons } from './RoleButtons.tsx';
import { RoleStepView } from './RoleStepView.tsx';
import { SlotInspector } from './SlotInspector.tsx';
import { SubjectBar } from './SubjectBar.tsx';
import './inspectorPanel.css';
import './roleStep.css';

const CURRENT_STATE = '.machine-state[aria-current]';
const LINES_THAT_RAN = '.code > [data-ran="true"]:not(:has(.code-fold))';
/**
 * The margin to keep around lines that are scrolled into view, in pixels. It keeps them clear of
 * the fade at the Inspector's lower edge.
 */
const REVEAL_MARGIN = 6;

/**
 * The Inspector panel, which shows how one role of one server handled one event. It follows the
 * caption, unless the user has selected something else.
 */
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

  // The key information is at the top, so scroll back there when the subject changes. The scroll
  // state is kept in a ref, because reading it from the element would force a layout on every step.
  const isScrolled = useRef(false);
  // biome-ignore lint/correctness/useExhaustiveDependencies: see above
  useEffect(() => {
    if (isScrolled.current) scroller.current?.scrollTo({ top: 0 });
  }, [server, seq, role, selection, subject.isPinned || describedEvent]);

  // If a message is selected, the lines that handled it take priority over the chart.
  const answer = showsChart && !message ? CURRENT_STATE : LINES_THAT_RAN;
  // biome-ignore lint/correctness/useExhaustiveDependencies: each of these can move the answer
  useEffect(() => {
    const inspector = scroller.current;
    if (!inspector) return;
    // A new observer reports once after the next layout, so measuring at that point forces no extra
    // layout.
    const observer = new ResizeObserver(() => reveal(inspector, answer));
    observer.observe(inspector);
    return () => observer.disconnect();
  }, [answer, server, seq, role, selection, describedEvent, subject.lastEvent, size.height]);

  const roleStep = !showsSlot && role !== null && (
    <RoleStepView
      subject={subject}
      role={role}
      showsChart={showsChart}
      size={size}
      isBelowMessage={message !== undefined}
    />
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

/**
 * Scrolls the Inspector down until the last element that matches `selector` is in view, or until
 * the first match reaches the top. In a short window, a chart or a long handler can be taller than
 * the Inspector.
 */
function reveal(inspector: HTMLElement, selector: string): void {
  const marked = [...inspector.querySelectorAll(selector)];
  const first = marked[0]?.getBoundingClientRect();
  const last = marked.at(-1)?.getBoundingClientRect();
  const tabs = inspector.querySelector<HTMLElement>('.role-buttons');
  if (!first || !last || !tabs) return;
  const box = inspector.getBoundingClientRect();
  const tabsBottom = box.top + Number.parseFloat(getComputedStyle(tabs).top) + tabs.offsetHeight;
  const hiddenBelow = last.bottom + REVEAL_MARGIN - box.bottom;
  const roomAbove = first.top - REVEAL_MARGIN - tabsBottom;
  const distance = Math.min(hiddenBelow, roomAbove);
  if (distance > 0) inspector.scrollTop += distance;
}
