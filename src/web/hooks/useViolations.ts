import { useMemo } from 'react';
import { getMainViolation, getMainViolationPerStep } from '#engine/safety/mainViolation';
import type { Violation } from '#engine/session/views/safety';
import type { PropertyKind } from '#protocols/api/properties/property';
import { useSession, useSessionPart } from './useSession.ts';

/** All violations on the current branch, before and after the cursor, in time order. */
export function useBranchViolations(): readonly Violation[] {
  const { snapshotAt } = useSessionPart('record');
  const length = useSession((state) => state.length);
  const trace = useSession((state) => state.trace);
  // biome-ignore lint/correctness/useExhaustiveDependencies: `trace` distinguishes branches of equal length
  return useMemo(() => snapshotAt(length)?.violations ?? [], [snapshotAt, length, trace]);
}

/** The main violation of the next event that has any, or null. */
export function useNextViolation(): Violation | null {
  const eventIndex = useSession((state) => state.eventIndex);
  return (
    getMainViolationPerStep(useBranchViolations()).find(({ step }) => step > eventIndex) ?? null
  );
}

/** The worse kind among the violations up to the cursor; null if there are none. */
export function useViolationKind(): PropertyKind | null {
  return useSession(({ snapshot }) => getMainViolation(snapshot.violations)?.kind ?? null);
}
