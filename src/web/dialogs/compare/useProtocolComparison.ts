import { useEffect, useState } from 'react';
import type { ComparedVariant, ComparisonResult } from '#engine/session/sandbox/compareProtocols';
import { usePageSession, useSession } from '../../hooks/useSession.ts';
import { compareProtocolVariants } from './runComparison.ts';

/**
 * Simulates each protocol variant up to the cursor, and returns the results that have finished so
 * far.
 */
export function useProtocolComparison(): ReadonlyMap<ComparedVariant, ComparisonResult> {
  const session = usePageSession();
  const snapshot = useSession((state) => state.snapshot);
  const [results, setResults] = useState<ReadonlyMap<ComparedVariant, ComparisonResult>>(new Map());
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new snapshot needs a new comparison
  useEffect(() => {
    setResults(new Map());
    return compareProtocolVariants(session, (result) =>
      setResults((before) => new Map(before).set(result.variant, result)),
    );
  }, [session, snapshot]);
  return results;
}
