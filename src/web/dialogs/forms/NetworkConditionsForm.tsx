import { useState } from 'react';
import { usePageSession, useSession } from '../../hooks/useSession';
import { ActionFormDialog } from './ActionFormDialog';
import { NumberField } from './NumberField';
import { submitNetworkConditions } from './submitNetworkConditions';

const percent = (ratio: number) => Math.round(ratio * 1000) / 10;

/** Sets delay, loss and duplication from the cursor onwards. */
export function NetworkConditionsForm() {
  const session = usePageSession();
  const networkConditions = useSession((state) => state.snapshot.world.weather);
  const [error, setError] = useState<string | null>(null);
  return (
    <ActionFormDialog
      title="Network conditions"
      submitLabel="Change"
      error={error}
      setError={setError}
      submit={(data) => submitNetworkConditions(session, (name) => String(data.get(name)))}
    >
      <NumberField name="least" label="Minimum delay, ms" value={networkConditions.delay[0]} />
      <NumberField name="most" label="Maximum delay, ms" value={networkConditions.delay[1]} />
      <NumberField
        name="loss"
        label="Requests lost (such as prepare), %"
        value={percent(networkConditions.loss)}
      />
      <NumberField
        name="replyLoss"
        label="Replies lost (such as promise), %"
        value={percent(networkConditions.replyLoss)}
      />
      <NumberField
        name="duplicate"
        label="Messages that arrive twice, %"
        value={percent(networkConditions.duplicate)}
      />
    </ActionFormDialog>
  );
}
