import { type ReactElement, useState } from 'react';
import {
  findClientSide,
  SIDE_NAMES,
  submitPartition,
  suggestPartitionSides,
} from '#engine/session/sandbox/partitionActions';
import { isClerk } from '#protocols/api/clerkCalls';
import { type Address, formatAddress } from '#simulator/address';
import { usePageSession } from '../../hooks/useSession.ts';
import { ActionFormDialog } from './ActionFormDialog.tsx';

const ALL_SIDES = -1;

/**
 * The form that partitions the network. The user assigns each server, and optionally each client,
 * to a side.
 */
export function PartitionForm(): ReactElement {
  const session = usePageSession();
  const [world] = useState(() => session.store.getState().snapshot.world);
  const sides = suggestPartitionSides(world);

  function submit(data: FormData): string | null {
    const getSide = ({ address }: { readonly address: Address }): number =>
      Number(data.get(`side-${address}`));
    const placed = world.clerks.filter((client) => getSide(client) !== ALL_SIDES);
    return submitPartition(
      session,
      world.nodes.map(getSide),
      new Map(placed.map((client) => [client.address, getSide(client)])),
    );
  }

  return (
    <ActionFormDialog title="Partition the network" submitLabel="Partition" submit={submit}>
      <p>Servers can reach only their own side. Messages already in flight still arrive.</p>
      <div className="form-sides">
        {world.nodes.map(({ address }, i) => (
          <SideChoice key={address} address={address} side={sides[i] ?? 0} />
        ))}
        {world.clerks.map(({ address }) => (
          <SideChoice
            key={address}
            address={address}
            side={findClientSide(world, sides, address) ?? ALL_SIDES}
          />
        ))}
      </div>
    </ActionFormDialog>
  );
}

function SideChoice({
  address,
  side,
}: {
  readonly address: Address;
  readonly side: number;
}): ReactElement {
  const choices = SIDE_NAMES.map((name, value) => ({ label: `side ${name}`, value }));
  if (isClerk(address)) choices.push({ label: 'all', value: ALL_SIDES });
  return (
    <fieldset className="form-side">
      <legend className="visually-hidden">{formatAddress(address)}</legend>
      <span aria-hidden="true">{formatAddress(address)}</span>
      <span className="form-side-choice">
        {choices.map(({ label, value }) => (
          <label key={value}>
            <input
              type="radio"
              name={`side-${address}`}
              value={value}
              defaultChecked={side === value}
            />
            {label}
          </label>
        ))}
      </span>
    </fieldset>
  );
}
