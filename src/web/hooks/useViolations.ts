import { useMemo } from 'react';
import { getMainViolation, getMainViolationPerStep } from '#engine/safety/mainViolation';
import type { Violation } from '#engine/session/views/safety';
import type { PropertyKind } from '#protocols/api/properties/property';
import { useSession, useSessionPart } from './useSession.ts';

/**
 * Returns all safety violations on the current branch in time order, including those after the
 * playback position.
 */
export function useBranchViolations(): readonly Violation[] {
  const { snapshotAt } = useSessionPart('record');
  const length = useSession((state) => state.length);
  const trace = useSession((state) => state.trace);
  // biome-ignore lint/correctness/useExhaustiveDependencies: `trace` distinguishes branches of equal length
  return useMemo(() => snapshotAt(length)?.violations ?? [], [snapshotAt, length, trace]);
}

/**
 * Returns the next safety violation after the playback position, or null. If that event has
 * several, this is the most important one.
 */
export function useNextViolation(): Violation | null {
  const eventIndex = useSession((state) => state.eventIndex);
  return (
    getMainViolationPerStep(useBranchViolations()).find(({ step }) => step > eventIndex) ?? null
  );
}

/**
 * Returns the most serious kind of safety violation up to the playback position, or null if there
 * is none. A wrong outcome, such as two chosen values, is more serious than a broken protocol rule.
 */
export function useViolationKind(): PropertyKind | null {
  return useSession(({ snapshot }) => getMainViolation(snapshot.violations)?.kind ?? null);
}
