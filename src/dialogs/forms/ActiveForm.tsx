import type { ReactNode } from 'react';
import type { OpenDialog } from '../../session/state';
import { BreakpointForm } from './BreakpointForm';
import { DoneForm } from './DoneForm';
import { NetworkConditionsForm } from './NetworkConditionsForm';
import { NewRunForm } from './NewRunForm';
import { PartitionForm } from './PartitionForm';
import { ProposeForm } from './ProposeForm';
import { ReconfigureForm } from './ReconfigureForm';
import { StartForm } from './StartForm';
import { WorkloadForm } from './WorkloadForm';

/** Renders nothing for a dialog that the screen or the app shows. */
export function ActiveForm({ form }: { readonly form: OpenDialog }): ReactNode {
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
    case 'newRun':
      return <NewRunForm />;
    case 'breakpoint':
      return <BreakpointForm />;
    case 'networkConditions':
      return <NetworkConditionsForm />;
    case 'workload':
      return <WorkloadForm />;
    default:
      return null;
  }
}
