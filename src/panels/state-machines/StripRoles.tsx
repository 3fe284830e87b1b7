import type { CSSProperties, ReactElement, ReactNode } from 'react';
import { useProtocolTerms, useProtocolTraits } from '../../page/hooks/useVocabulary';
import { getRoleDiscs, listForgetters } from '../../session/views/roleDiscs';
import type { StripRole } from '../../session/views/stripRoles';
import { formatAddress } from '../../sim/address';
import { formatMove, formatRole, formatTransition } from '../inspector/roles/statechartLabels';
import { useChartText } from '../inspector/roles/useChartText';
import { type DiscOptions, useSubjectSnapshot } from '../inspector/roles/useDiscs';
import { useRoleVariables } from '../inspector/roles/useRoleVariables';
import { layoutRow } from './layoutRow';
import { describeAbsentees, describeAction } from './machineWords';
import { StateRow } from './StateRow';
import { fillStripPlaces } from './stripPlaces';
import { useStripRoles } from './useStripRoles';
import './machineStrip.css';

/** Beside a panel, more discs leave no room for the roles' names on their line. */
const MAX_ROOMY_DISCS = 3;

interface StripRolesProps extends DiscOptions {
  /** The strip's title. */
  readonly children: ReactNode;
  /** The role whose chart is open beside the run; undefined where charts open as a dialog. */
  readonly openRole?: string | null | undefined;
  /** A button at the strip's end. */
  readonly tool?: ReactNode;
  onOpen(role: string): void;
}

/** The contents of a strip: each role's machine, under its name and the reason for its last transition. */
export function StripRoles(props: StripRolesProps): ReactElement {
  const { children, openRole, tool, onOpen, ...discOptions } = props;
  const { subject, isSingle = false } = discOptions;
  const text = useChartText();
  const snapshot = useSubjectSnapshot(subject);
  const places = fillStripPlaces(useStripRoles(subject), snapshot, subject);
  const getVariables = useRoleVariables(subject, subject.lastEvent);
  const name = formatAddress(subject.server);
  const options = { discCount: isSingle ? 1 : snapshot.world.nodes.length, hidesDetour: isSingle };
  const getWidth = (role: StripRole): number =>
    layoutRow({ ...role, main: null }, [], subject.server, options).width;

  function getNote(view: StripRole, isFirst: boolean): string | null {
    // A lesson may ask what the acceptor holds.
    if (isSingle) return isFirst || view.state !== null ? view.note : null;
    // The line has room for a reason or for a longer note.
    if (view.reason) return view.note;
    if (isFirst) return describeAbsentees(getRoleDiscs(snapshot, view, subject), snapshot);
    if (view.state === null) return null;
    const variables = view.machine.chart.role === 'acceptor' && getVariables('acceptor');
    return variables ? `${name} ${variables}` : view.note;
  }

  return (
    <div className="machine-strip-roles" data-crowded={options.discCount > MAX_ROOMY_DISCS}>
      <p className="machine-strip-server">{children}</p>
      {places.map(({ shown: view, candidates }, index) => {
        const { machine, main, reason } = view;
        const { role } = machine.chart;
        const note = getNote(view, index === 0);
        const size = { '--width': Math.max(...candidates.map(getWidth)) } as CSSProperties;
        return (
          <div
            key={role}
            className="state-row"
            data-role={role}
            data-rejects={reason?.verb === 'rejects'}
            style={size}
          >
            <p className="state-row-head">
              <button
                type="button"
                className="state-row-name"
                title="Show its statechart"
                aria-expanded={openRole === undefined ? undefined : openRole === role}
                onClick={() => onOpen(role)}
              >
                {formatRole(role)}
              </button>
              <span className="state-row-words">
                {main && reason && (
                  <span
                    className="state-row-transition"
                    title={text(`${formatMove(main)}: ${formatTransition(main, machine.used)}`)}
                  >
                    {text(
                      isSingle
                        ? reason.text
                        : `${describeAction(view, subject.server)}: ${reason.text}`,
                    )}
                  </span>
                )}
                {note && <span className="state-row-note">{note}</span>}
              </span>
            </p>
            <StateRow view={view} options={options} {...discOptions} />
          </div>
        );
      })}
      {tool}
    </div>
  );
}

/** Names the slot, where each has machines of its own and there are several, and says who has forgotten it. */
export function StripSlot({ subject, isSingle }: DiscOptions): ReactNode {
  const { position } = useProtocolTerms();
  const { hasLeader } = useProtocolTraits();
  const snapshot = useSubjectSnapshot(subject);
  const forgetters = isSingle ? [] : listForgetters(snapshot, subject.seq);
  const isForgotten = forgetters.length > 0;
  const namesSlot = !hasLeader && (isForgotten || snapshot.facts.instances.size > 1);
  if (!namesSlot) return null;
  const isEverywhere = forgetters.length === snapshot.world.nodes.length;
  const names =
    forgetters.length > 2 ? forgetters.length : forgetters.map(formatAddress).join(', ');
  return (
    <>
      <span className="machine-strip-slot">{`${position} ${subject.seq}`}</span>{' '}
      {isForgotten && (
        <span className="machine-strip-slot">
          {isEverywhere ? 'is forgotten' : `${names} forgot it`}
        </span>
      )}
    </>
  );
}
