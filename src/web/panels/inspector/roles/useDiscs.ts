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

/**
 * Options for the server badges on a state machine: which servers get one, and what clicking one
 * does.
 */
export interface DiscOptions {
  readonly subject: StripSubject;
  /** Whether only the server in `subject` gets a badge. */
  readonly isSingle?: boolean | undefined;
  readonly onPick?: ((server: Address) => void) | undefined;
}

/** Returns the snapshot of the run at the event that the state machines are showing. */
export function useSubjectSnapshot({ lastEvent }: StripSubject): Snapshot {
  const latest = useSession((state) => state.snapshot);
  const snapshot = useSessionPart('record').snapshotAt(lastEvent);
  return snapshot ?? latest;
}

/**
 * The maximum number of events that a move through the run may cover and still count as a single
 * step. One step also skips over events that change nothing.
 */
const MAX_EVENTS_IN_STEP = 5;

/**
 * Whether server badges should slide to their new states instead of jumping. They jump when the
 * diagram switches to another slot or the run skips ahead or back, because sliding would suggest a
 * transition. They also jump in a fast run, where they would still be moving after the log has
 * changed.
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
