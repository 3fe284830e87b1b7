import type { ReactNode } from 'react';
import type { OpenDialog } from '#engine/session/state/state';
import { DoneForm } from './DoneForm.tsx';
import { LinkForm } from './LinkForm.tsx';
import { NetworkConditionsForm } from './NetworkConditionsForm.tsx';
import { PartitionForm } from './PartitionForm.tsx';
import { ProposeForm } from './ProposeForm.tsx';
import { ReconfigureForm } from './ReconfigureForm.tsx';
import { StartForm } from './StartForm.tsx';
import { TimeoutsForm } from './TimeoutsForm.tsx';
import { WorkloadForm } from './WorkloadForm.tsx';

/**
 * Renders one of the forms that act on the running cluster: calling a server, or changing its
 * membership, network, timeouts or workload.
 */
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
