import type { ReactNode } from 'react';
import type { OpenDialog } from '#engine/session/state/state';
import { useDownload } from '../../hooks/useDownload';
import { useSessionPart } from '../../hooks/useSession';
import { BreakpointForm } from './BreakpointForm';
import { DoneForm } from './DoneForm';
import { LinkForm } from './LinkForm';
import { NetworkConditionsForm } from './NetworkConditionsForm';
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
    case 'link':
      return <LinkForm />;
    case 'newRun':
      return <DownloadedNewRunForm />;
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

export const loadNewRunForm = () => import('./NewRunForm');

/** This form needs the inspectors of all protocols, which no first screen does. */
function DownloadedNewRunForm(): ReactNode {
  const openForm = useSessionPart('openForm');
  const code = useDownload(loadNewRunForm, () => openForm(null));
  return code && <code.NewRunForm />;
}
