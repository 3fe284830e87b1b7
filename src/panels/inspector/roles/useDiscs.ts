import { useLayoutEffect, useRef } from 'react';
import { getValueBadge } from '../../../narration/facts/valueBadges';
import { useSession, useSessionPart } from '../../../page/hooks/useSession';
import { useTransitionFrame } from '../../../page/hooks/useTransition';
import { useProtocolTraits } from '../../../page/hooks/useVocabulary';
import type { Snapshot } from '../../../scenario/run';
import { getRoleDiscs, type RoleDisc } from '../../../session/views/roleDiscs';
import type { RoleView } from '../../../session/views/roleViews';
import type { StripSubject } from '../../../session/views/subject';
import type { Address } from '../../../sim/address';
import { type DiscMark, describeMark } from './discMarks';
import { useChartText } from './useChartText';
import './discs.css';

/** Whose discs a machine shows, and what a click on one does. */
export interface DiscOptions {
  readonly subject: StripSubject;
  /** Only the subject's server has a disc. */
  readonly isSingle?: boolean | undefined;
  readonly onPick?: ((server: Address) => void) | undefined;
}

interface Discs {
  readonly discs: readonly RoleDisc[];
  /** Whether the discs slide to their places. */
  readonly isSliding: boolean;
  getStateProps(state: string): object;
  getMarkProps(mark: DiscMark): object;
}

/** The run at the moment that the machines show. */
export function useSubjectSnapshot({ lastEvent }: StripSubject): Snapshot {
  const latest = useSession((state) => state.snapshot);
  const snapshot = useSessionPart('record').snapshotAt(lastEvent);
  return snapshot ?? latest;
}

/** A step also passes the events that change nothing. */
const MAX_EVENTS_IN_STEP = 5;

/** A disc that slid to another slot's state, or across a jump in the run, would suggest a transition. */
function useIsSliding(machines: number | string, eventIndex: number): boolean {
  const isInTransition = Boolean(useTransitionFrame().phase);
  const committed = useRef({ machines, eventIndex, isSliding: false });
  const previous = committed.current;
  const distance = Math.abs(eventIndex - previous.eventIndex);
  const isStep = isInTransition || distance <= MAX_EVENTS_IN_STEP;
  const isSliding =
    machines === previous.machines && (distance === 0 ? previous.isSliding : isStep);
  useLayoutEffect(() => {
    committed.current = { machines, eventIndex, isSliding };
  });
  return isSliding;
}

/** What the strip and the full charts share: the servers on a machine, and how they and its states look. */
export function useDiscs(view: RoleView, { subject, isSingle, onPick }: DiscOptions): Discs {
  const scenario = useSession((state) => state.scenario);
  const { hasLeader } = useProtocolTraits();
  const text = useChartText();
  const all = getRoleDiscs(useSubjectSnapshot(subject), view, subject);
  const discs = isSingle ? all.filter(({ server }) => server === subject.server) : all;
  const machines = hasLeader ? view.machine.chart.protocol : subject.seq;
  const isSliding = useIsSliding(machines, subject.lastEvent);
  return {
    discs,
    isSliding,
    getStateProps(state) {
      const values = new Set(discs.filter((one) => one.state === state).map(({ value }) => value));
      const [value = null] = values.size === 1 ? values : [];
      return {
        'data-machine-state': state,
        'data-occupied': values.size > 0,
        'data-look':
          value === null ? undefined : (getValueBadge(scenario, value).styleIndex ?? 'none'),
      };
    },
    getMarkProps(mark) {
      const [server] = mark.servers.length === 1 ? mark.servers : [];
      const isClickable = onPick !== undefined && server !== undefined;
      // The keyboard picks a server from the menu, which spares it up to 27 stops.
      return {
        className: 'machine-disc',
        role: 'img',
        'aria-label': text(describeMark(mark)),
        'data-kind': mark.kind,
        'data-subject': !isSingle && server === subject.server,
        'data-clickable': isClickable,
        onClick: isClickable ? () => onPick(server) : undefined,
      };
    },
  };
}
