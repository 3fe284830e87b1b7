import type { ReactElement } from 'react';
import { getProtocol } from '#engine/snapshot/protocolLabels';
import type { PreemptionPolicy } from '#protocols/shared/preemption';
import { usePageSession, useSession } from '../../../hooks/useSession.ts';
import { switchVariant } from '../toolbar/experiments/ClusterPickers.tsx';
import { ScenarioPicker } from './ScenarioPicker.tsx';

const POLICY_LABELS: Readonly<Record<PreemptionPolicy, string>> = {
  wait: 'a leader waits',
  backoff: 'a leader backs off',
  retry: 'a leader retries',
  'pre-vote': 'a leader pre-votes',
};

/**
 * The settings that appear when the *Details* panel is open: the scenario, and what leaders do when
 * they are preempted.
 */
export function RunSettings(): ReactElement {
  const session = usePageSession();
  const { protocol, preemption } = useSession((state) => state.scenario.cluster);
  const { hasLeader, preemptions } = getProtocol(protocol);
  return (
    <div className="run-settings">
      <ScenarioPicker />
      {hasLeader && (
        <label>
          When preempted
          <select
            className="select"
            aria-label="When preempted"
            title="What a leader or a candidate does when it sees a higher ballot than its own"
            value={preemption}
            onChange={({ target }) =>
              switchVariant(session, protocol, target.value as PreemptionPolicy)
            }
          >
            {preemptions.map((policy) => (
              <option key={policy} value={policy}>
                {POLICY_LABELS[policy]}
              </option>
            ))}
          </select>
        </label>
      )}
    </div>
  );
}
