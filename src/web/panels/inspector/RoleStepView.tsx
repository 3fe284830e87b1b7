import type { CSSProperties, ReactNode } from 'react';
import { useState } from 'react';
import type { BranchRecords } from '#engine/history/branchRecords';
import { isCrashed } from '#engine/history/visibleChanges';
import { hasOnlyLearned } from '#engine/session/views/actingRoles';
import type { RoleStep } from '#engine/session/views/roleStep';
import { getRoleStep } from '#engine/session/views/roleStep';
import type { RoleView } from '#engine/session/views/roleViews';
import { getRoleViews } from '#engine/session/views/roleViews';
import type { Subject } from '#engine/session/views/subject';
import { formatTimer } from '#engine/snapshot/pendingEvents';
import type { Size } from '#lib/geometry';
import { formatAddress } from '#simulator/address';
import { usePageSession, useSession, useSessionPart } from '../../hooks/useSession.ts';
import { CodeListing } from './code/CodeListing.tsx';
import { fitCode } from './code/fitCode.ts';
import { MessageText } from './code/MessageText.tsx';
import { getHeardHeight, RoleData } from './RoleData.tsx';
import { RoleChart } from './roles/RoleChart.tsx';
import { formatMove, formatTakenTransition } from './roles/statechartLabels.ts';
import { useChartText } from './roles/useChartText.ts';

interface RoleStepViewProps {
  readonly subject: Subject;
  readonly role: string;
  readonly showsChart: boolean;
  /** The Inspector's size. All lengths are in em. */
  readonly size: Size;
  /**
   * Whether a selected message's title and fields are shown above this view, and so take some of
   * its height.
   */
  readonly isBelowMessage: boolean;
}

/**
 * The height, in em, to leave for the role's variables once the user has expanded them. The
 * pseudo-code collapses lines to make this space.
 */
const OPEN_VARIABLES_HEIGHT = 7;
const MESSAGE_HEIGHT = 4;
const WARNING_HEIGHT = 3;
/**
 * The total height, in em, of everything above and below the statechart: the Inspector's top bar,
 * the role buttons, the lines that give the cause and the transition, and the source file's name.
 */
const HEIGHT_AROUND_CHART = 15;

/**
 * Shows one step of one role in the Inspector: the message or timer that caused it, the pseudo-code
 * or transition that handled it, and the role's variables.
 */
export function RoleStepView({
  subject,
  role,
  showsChart,
  size,
  isBelowMessage,
}: RoleStepViewProps): ReactNode {
  const record = useSessionPart('record');
  const snapshot = useSession((state) => state.snapshot);
  const cluster = useSession(({ scenario }) => scenario.cluster);
  const [isUnfolded, setUnfolded] = useState(false);
  const [openedRoles, setOpenedRoles] = useState<Readonly<Record<string, boolean>>>({});
  const areVariablesOpen = openedRoles[role] ?? false;
  const text = useChartText();
  const step = getRoleStep(subject, role, record, cluster);
  if (!step) return null;
  const dataHeight =
    getHeardHeight(snapshot, subject, role) + (areVariablesOpen ? OPEN_VARIABLES_HEIGHT : 0);
  const notesHeight = (isBelowMessage ? MESSAGE_HEIGHT : 0) + (step.hidesBug ? WARNING_HEIGHT : 0);
  const { lines, lineGap, spareRoom } = fitCode(step.lines, size, notesHeight, dataHeight);
  const canUnfold = !showsChart && lines.length < step.lines.length;
  const notes = [...step.terms, step.legend ?? ''].join(' ').trim();
  const isIdleProposer = role === 'proposer' && hasOnlyLearned(snapshot, subject);
  return (
    <>
      <div className="step-cause">
        <h3 className="visually-hidden">{showsChart ? 'Machine' : 'Code'}</h3>{' '}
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
        <StepChart subject={subject} role={role} eventIndex={step.eventIndex} size={size} />
      ) : (
        <div style={{ '--line-gap': `${lineGap}em` } as CSSProperties}>
          <CodeListing
            role={role}
            lines={isUnfolded ? step.lines : lines}
            isEarlier={step.isEarlier}
            changeLabel="bug"
            onUnfold={() => setUnfolded(true)}
          />
        </div>
      )}
      {isUnfolded && notes && <p className="muted">{text(notes)}</p>}
      <RoleData
        key={role}
        subject={subject}
        role={role}
        room={spareRoom}
        isOpen={areVariablesOpen}
        onToggle={(isOpen) => setOpenedRoles({ ...openedRoles, [role]: isOpen })}
      >
        {canUnfold && (
          <button
            type="button"
            className="link step-unfold"
            onClick={() => setUnfolded(!isUnfolded)}
          >
            {isUnfolded ? 'Fewer lines' : 'All lines'}
          </button>
        )}
      </RoleData>
    </>
  );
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
  const isPast = isEarlier && eventIndex < subject.lastEvent;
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
          >{`${isPast ? 'Earlier, at' : 'At'} event ${eventIndex}`}</button>
          <span>: </span>
        </>
      )}
      {/* A translating browser replaces text nodes, so React must replace the whole element. */}
      <span key={`${eventIndex} ${isLocal}`} className="step-arrival">
        {isLocal ? 'got its own server’s message' : describeArrival(record, eventIndex)}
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
        received{' '}
        <b>
          <MessageText message={envelope.message} />
        </b>{' '}
        from {formatAddress(envelope.from)}
      </>
    );
  if (event?.type === 'fire') return `the ${formatTimer(event.timer)} fired`;
  return event?.type === 'restart' ? 'restarted' : 'was called by the application';
}

interface StepChartProps extends Pick<RoleStepViewProps, 'subject' | 'role' | 'size'> {
  readonly eventIndex: number | null;
}

function StepChart({ subject, role, eventIndex, size }: StepChartProps): ReactNode {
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
        {view.main && (
          <>
            <b>{text(formatMove(view.main))}</b>
            {text(`, ${formatTakenTransition(view.main)}`)}
          </>
        )}
      </p>
      <RoleChart
        key={role}
        view={view}
        direction="down"
        variables={null}
        room={{ ...size, height: size.height - HEIGHT_AROUND_CHART }}
        subject={subject}
      />
    </>
  );
}
