import type { ReactNode } from 'react';
import type { OpenDialog } from '#engine/session/state/state';
import { DoneForm } from './DoneForm';
import { LinkForm } from './LinkForm';
import { NetworkConditionsForm } from './NetworkConditionsForm';
import { PartitionForm } from './PartitionForm';
import { ProposeForm } from './ProposeForm';
import { ReconfigureForm } from './ReconfigureForm';
import { StartForm } from './StartForm';
import { TimeoutsForm } from './TimeoutsForm';
import { WorkloadForm } from './WorkloadForm';

/** The forms that call a server, or set up the cluster, its network and its workload. */
export function ClusterForm({ form }: { readonly form: OpenDialog }): ReactNode {
  switch (form.kind) {
    case 'start':
      return <StartForm {...form} />;
    case 'done':
      return <DoneForm server={form.server} />;
    case 'propose':
      return <ProposeForm {...form} />;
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
