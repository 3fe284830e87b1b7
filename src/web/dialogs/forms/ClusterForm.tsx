import type { ReactNode } from 'react';
import type { OpenDialog } from '#engine/session/state/state';
import { LinkForm } from './LinkForm';
import { NetworkConditionsForm } from './NetworkConditionsForm';
import { PartitionForm } from './PartitionForm';
import { ReconfigureForm } from './ReconfigureForm';
import { TimeoutsForm } from './TimeoutsForm';
import { WorkloadForm } from './WorkloadForm';

/** The forms that set up the cluster, its network and its workload. */
export function SettingsForm({ form }: { readonly form: OpenDialog }): ReactNode {
  switch (form.kind) {
    case 'reconfigure':
      return <ReconfigureForm server={form.server} />;
    case 'partition':
      return <PartitionForm />;
    case 'link':
      return <LinkForm />;
    case 'networkConditions':
      return <NetworkConditionsForm />;
    case 'timeouts':
      return <TimeoutsForm />;
    case 'workload':
      return <WorkloadForm />;
    default:
      return null;
  }
}
