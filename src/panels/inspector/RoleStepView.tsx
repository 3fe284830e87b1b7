import type { ReactNode } from 'react';
import { useState } from 'react';
import { usePageSession, useSession, useSessionPart } from '../../page/hooks/useSession';
import type { BranchRecords } from '../../run/history/branchRecords';
import { isCrashed } from '../../run/history/visibleChanges';
import { formatTimer } from '../../run/snapshot/pendingEvents';
import { hasOnlyLearned } from '../../session/views/actingRoles';
import type { RoleStep } from '../../session/views/roleStep';
import { foldLines, getRoleStep } from '../../session/views/roleStep';
import type { RoleView } from '../../session/views/roleViews';
import { getRoleViews } from '../../session/views/roleViews';
import type { Subject } from '../../session/views/subject';
import { formatAddress } from '../../sim/address';
import { useElementSize } from '../../ui/useElementSize';
import { MessageText } from './MessageText';
import { RoleData } from './RoleData';
import { RoleChart } from './roles/RoleChart';
import { formatMove, formatRole, formatTakenTransition } from './roles/statechartLabels';
import { useChartText } from './roles/useChartText';
import { StepCode } from './StepCode';

interface RoleStepViewProps {
  readonly subject: Subject;
  readonly role: string;
  readonly showsChart: boolean;
  /** The Inspector's height in pixels. */
  readonly height: number;
}

/** An acceptor's handler has seven lines, and is always shown whole. */
const MIN_LINES = 7;
/** The Inspector's bar, the cause, the links and a line that wraps take this many lines. */
const LINES_AROUND_CODE = 5.8;
const DATA_LINES = 4;

/** What arrived, the code or the transition that handled it, and the role's data. */
export function RoleStepView({ subject, role, showsChart, height }: RoleStepViewProps): ReactNode {
  const { record, pickRole } = usePageSession();
  const snapshot = useSession((state) => state.snapshot);
  const cluster = useSession(({ scenario }) => scenario.cluster);
  const [isUnfolded, setUnfolded] = useState(false);
  const text = useChartText();
  // The title is as high as a line of code, whose size grows with the window.
  const [title, { height: lineHeight }] = useElementSize<HTMLHeadingElement>();
  const step = getRoleStep(subject, role, record, cluster);
  if (!step) return null;
  const room = lineHeight > 0 ? height / lineHeight - LINES_AROUND_CODE : 0;
  const folded = fitLines(step.lines, room);
  const canUnfold = !showsChart && folded.length < step.lines.length;
  const isIdleProposer = role === 'proposer' && hasOnlyLearned(snapshot, subject);
  return (
    <>
      <div className="step-cause">
        <h3 ref={title} className="details-title">
          {showsChart ? 'Machine' : 'Code'}
        </h3>{' '}
        {isIdleProposer ? (
          <span>{text('It did not propose here, and only learned the decision.')}</span>
        ) : (
          <StepCause subject={subject} step={step} />
        )}
      </div>
      {step.hidesBug && (
        <p className="step-warning">This run has a bug enabled that the code does not show.</p>
      )}
      {showsChart ? (
        <StepChart subject={subject} role={role} eventIndex={step.eventIndex} />
      ) : (
        <StepCode role={role} lines={isUnfolded ? step.lines : folded} isEarlier={step.isEarlier} />
      )}
      <div className="step-links">
        {step.otherRoles.length > 0 && (
          <span className="muted">{step.isEarlier ? 'Just ran:' : 'Also ran:'}</span>
        )}
        {step.otherRoles.map((other) => (
          <button key={other} type="button" className="link" onClick={() => pickRole(other)}>
            {formatRole(other)}
          </button>
        ))}
        {canUnfold && (
          <button
            type="button"
            className="link step-unfold"
            onClick={() => setUnfolded(!isUnfolded)}
          >
            {isUnfolded ? 'Fewer lines' : 'All lines'}
          </button>
        )}
      </div>
      {isUnfolded && step.legend && <p className="muted">{text(step.legend)}</p>}
      <RoleData subject={subject} role={role} />
    </>
  );
}

/** A handler that cannot be whole anyway leaves room for the role's data. */
function fitLines(lines: RoleStep['lines'], room: number): RoleStep['lines'] {
  const handlers = foldLines(lines, lines.length - 1);
  const maxLines = Math.max(MIN_LINES, room);
  return foldLines(lines, handlers.length <= maxLines ? maxLines : room - DATA_LINES);
}

function StepCause({
  subject,
  step,
}: {
  readonly subject: Subject;
  readonly step: RoleStep;
}): ReactNode {
  const { record, playback } = usePageSession();
  const isDown = useSession(({ snapshot }) => isCrashed(snapshot.world, subject.server));
  const { eventIndex, isEarlier, isLocal } = step;
  if (eventIndex === null)
    return (
      <span>{isDown ? 'It is down: only its disk is left.' : 'It did not run in this step.'}</span>
    );
  const isElsewhere =
    isEarlier || eventIndex < subject.firstEvent || eventIndex > subject.lastEvent;
  return (
    <>
      {isElsewhere && (
        <>
          <button
            type="button"
            className="link"
            title="Go to that event"
            onClick={() => playback.seek(eventIndex)}
          >{`${isEarlier ? 'Earlier, at' : 'At'} event ${eventIndex}`}</button>
          <span>: </span>
        </>
      )}
      {/* A translating browser replaces text nodes, so React must replace the whole element. */}
      <span key={`${eventIndex} ${isLocal}`} className="step-arrival">
        {isLocal ? 'received its own server’s message' : describeArrival(record, eventIndex)}
      </span>
    </>
  );
}

function describeArrival(records: BranchRecords, eventIndex: number): ReactNode {
  const event = records.eventAt(eventIndex);
  const envelope = records.recordAt(eventIndex)?.ended?.wire;
  if (envelope)
    return (
      <>
        received <MessageText message={envelope.message} /> from {formatAddress(envelope.from)}
      </>
    );
  if (event?.type === 'fire') return `the ${formatTimer(event.timer)} fired`;
  return event?.type === 'restart' ? 'restarted' : 'was called by the application';
}

interface StepChartProps extends Pick<RoleStepViewProps, 'subject' | 'role'> {
  readonly eventIndex: number | null;
}

function StepChart({ subject, role, eventIndex }: StepChartProps): ReactNode {
  const records = useSessionPart('record');
  const text = useChartText();
  const findView = (at: number): RoleView | undefined =>
    getRoleViews(subject, { run: records.getCurrentRun().run, records, eventIndex: at }).find(
      ({ machine }) => machine.chart.role === role,
    );
  const now = findView(subject.lastEvent);
  const then = eventIndex === null ? undefined : findView(eventIndex);
  // A machine can move on without running any code, as when its slot is forgotten.
  const isStillTrue = then?.state === now?.state || eventIndex === subject.describedEvent;
  const view = (isStillTrue && then) || now;
  if (!view) return null;
  return (
    <>
      <p className="step-transition">
        {view.main && text(`${formatMove(view.main)}, ${formatTakenTransition(view.main)}`)}
      </p>
      <RoleChart key={role} view={view} direction="down" variables={null} subject={subject} />
    </>
  );
}
