import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { MachineStrip } from '../../panels/state-machines/MachineStrip';
import { useCaptionSubject } from '../../panels/state-machines/useCaptionSubject';
import type { PresentationContext } from '../../services/commands/presentationCommands';

type MachinesProps = Pick<PresentationContext, 'ui'>;

/** The machines' strip below a run of the user's own, while it is switched on. */
export function PresentedMachines({ ui }: MachinesProps): ReactNode {
  const showsMachines = useStore(ui, (state) => state.showsMachines);
  return showsMachines && <CaptionMachines />;
}

function CaptionMachines(): ReactNode {
  const subject = useCaptionSubject();
  return <MachineStrip subject={subject} />;
}

export function MachinesToggle({ ui }: MachinesProps): ReactNode {
  const showsMachines = useStore(ui, (state) => state.showsMachines);
  return (
    <button
      type="button"
      className="button button-plain"
      aria-pressed={showsMachines}
      title="Show the servers’ state machines"
      onClick={() => ui.setState({ showsMachines: !showsMachines })}
    >
      Machines
    </button>
  );
}
