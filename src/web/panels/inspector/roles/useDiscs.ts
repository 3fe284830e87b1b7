import { useLayoutEffect, useRef } from 'react';
import type { Snapshot } from '#engine/scenario/run';
import { getApparentSpeed } from '#engine/session/playback/pacing/pace';
import { SANDBOX_SPEED } from '#engine/session/state/speed';
import { getRoleDiscs, type RoleDisc } from '#engine/session/views/roleDiscs';
import type { RoleView } from '#engine/session/views/roleViews';
import type { StripSubject } from '#engine/session/views/subject';
import type { Address } from '#simulator/address';
import { useSession, useSessionPart } from '../../../hooks/useSession.ts';
import { useTransitionFrame } from '../../../hooks/useTransition.ts';
import { useProtocolTraits } from '../../../hooks/useVocabulary.ts';

/** Whose discs a machine shows, and what a click on one does. */
export interface DiscOptions {
  readonly subject: StripSubject;
  /** Only the subject's server has a disc. */
  readonly isSingle?: boolean | undefined;
  readonly onPick?: ((server: Address) => void) | undefined;
}

/** The run at the moment that the machines show. */
export function useSubjectSnapshot({ lastEvent }: StripSubject): Snapshot {
  const latest = useSession((state) => state.snapshot);
  const snapshot = useSessionPart('record').snapshotAt(lastEvent);
  return snapshot ?? latest;
}

/** A step also passes the events that change nothing. */
const MAX_EVENTS_IN_STEP = 5;

/**
 * A disc that slid to another slot's state, or across a jump in the run, would suggest a transition.
 * In a fast run, it would still be on its way when the log has moved on.
 */
export function useIsSliding({ seq, lastEvent: eventIndex }: StripSubject): boolean {
  const machines = useProtocolTraits().hasLeader ? 'all slots' : seq;
  const isFast = useSession((state) => getApparentSpeed(state) > SANDBOX_SPEED);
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
  return isSliding && !isFast;
}

export function getShownDiscs(
  snapshot: Snapshot,
  view: RoleView,
  { subject, isSingle }: DiscOptions,
): readonly RoleDisc[] {
  const all = getRoleDiscs(snapshot, view, subject);
  return isSingle ? all.filter(({ server }) => server === subject.server) : all;
}
