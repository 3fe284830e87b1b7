import { useState } from 'react';
import { usePageSession, useSession } from '../../page/hooks/useSession';
import { submitPartition, suggestPartitionSides } from '../../session/sandbox/partitionActions';
import { formatAddress } from '../../sim/address';
import { ActionFormDialog } from './ActionFormDialog';

const SIDES = ['A', 'B', 'C'] as const;

/** Assigns each server to a side of a partition. */
export function PartitionForm() {
  const session = usePageSession();
  const nodes = useSession((state) => state.snapshot.world.nodes);
  const [sides] = useState(() => suggestPartitionSides(session.store.getState().snapshot.world));
  const [error, setError] = useState<string | null>(null);
  return (
    <ActionFormDialog
      title="Partition the network"
      submitLabel="Partition"
      error={error}
      setError={setError}
      submit={(data) =>
        submitPartition(
          session,
          nodes.map(({ address }) => Number(data.get(`side-${address}`))),
        )
      }
    >
      <p>Servers can reach only their own side. Messages already in flight still arrive.</p>
      <div className="form-sides">
        {nodes.map(({ address }, i) => (
          <fieldset key={address} className="form-side">
            <legend className="visually-hidden">{formatAddress(address)}</legend>
            <span aria-hidden="true">{formatAddress(address)}</span>
            <span className="form-side-choice">
              {SIDES.map((side, index) => (
                <label key={side}>
                  <input
                    type="radio"
                    name={`side-${address}`}
                    value={index}
                    defaultChecked={Math.min(sides[i] ?? 0, SIDES.length - 1) === index}
                  />
                  side {side}
                </label>
              ))}
            </span>
          </fieldset>
        ))}
      </div>
    </ActionFormDialog>
  );
}
