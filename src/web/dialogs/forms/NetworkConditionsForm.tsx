import { type ReactElement, useState } from 'react';
import { usePageSession } from '../../hooks/useSession.ts';
import { ActionFormDialog } from './ActionFormDialog.tsx';
import { NumberField } from './NumberField.tsx';
import {
  NETWORK_FIELDS,
  type NetworkField,
  readNetworkFields,
  toNetworkFields,
} from './networkFields.ts';

const LABELS: Readonly<Record<NetworkField, string>> = {
  least: 'Minimum delay, ms',
  most: 'Maximum delay, ms',
  loss: 'Requests lost (such as prepare), %',
  replyLoss: 'Replies lost (such as promise), %',
  duplicate: 'Messages that arrive twice, %',
};

/** The form that sets the network's delay, loss and duplication from the cursor onwards. */
export function NetworkConditionsForm(): ReactElement {
  const session = usePageSession();
  const [current] = useState(() => session.store.getState().snapshot.world.weather);
  const fields = toNetworkFields(current);

  function findError(data: FormData): string | null {
    const weather = readNetworkFields(data, current);
    return typeof weather === 'string' ? weather : null;
  }

  function submit(data: FormData): string | null {
    const weather = readNetworkFields(data, current);
    if (typeof weather === 'string') return weather;
    session.actions.perform({ type: 'weather', weather }, 'Changed the network conditions.');
    return null;
  }

  return (
    <ActionFormDialog title="Network conditions" submitLabel="Change" {...{ findError, submit }}>
      {NETWORK_FIELDS.map((name) => (
        <NumberField key={name} name={name} label={LABELS[name]} value={fields[name]} />
      ))}
    </ActionFormDialog>
  );
}
