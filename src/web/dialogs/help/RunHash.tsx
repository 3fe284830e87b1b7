import { useState } from 'react';
import { useSession } from '../../hooks/useSession.ts';
import { computeScenarioRunHash } from './scenarioHash.ts';

/**
 * A button that computes and shows a 16-digit hash of the scenario's whole event log. The hash is
 * the same on every machine, and matches the CLI's output.
 */
export function RunHash() {
  const scenario = useSession((state) => state.scenario);
  const [hash, setHash] = useState<string | null>(null);
  return (
    <p className="run-hash">
      The same scenario gives the same run everywhere.{' '}
      {hash === null ? (
        <button
          type="button"
          className="button"
          onClick={() => setHash(computeScenarioRunHash(scenario))}
        >
          Hash of this run
        </button>
      ) : (
        <output className="mono" aria-label="Fingerprint">
          {hash}
        </output>
      )}
    </p>
  );
}
