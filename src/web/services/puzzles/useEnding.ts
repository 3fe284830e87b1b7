import { useMemo } from 'react';
import { useStore } from 'zustand';
import { useSessionPart } from '../hooks/useSession';
import { describeEnding, type Ending } from './describeEnding';
import type { OpenPuzzle } from './openPuzzle';
import { usePuzzleHelp } from './usePuzzleHelp';

/** What the last puzzle says of the whole current run, once it has admitted that it has no solution. */
export function useEnding(puzzle: OpenPuzzle): Ending | null {
  const record = useSessionPart('record');
  const trace = useStore(useSessionPart('store'), (state) => state.trace);
  const { isRevealed } = usePuzzleHelp(puzzle);
  return useMemo(() => {
    const snapshot = isRevealed && record.snapshotAt(record.getCurrentRun().path.length);
    return snapshot ? describeEnding({ snapshot, trace, eventAt: record.eventAt }) : null;
  }, [isRevealed, record, trace]);
}
