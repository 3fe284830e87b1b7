import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import type { PresentationContext } from '../../page/commands/presentationCommands';
import { RunMachineStrip } from '../../panels/state-machines/RunMachineStrip';

type MachinesProps = Pick<PresentationContext, 'ui'>;

/** The machines' strip below a run of the user's own, while it is switched on. */
export function PresentedMachines({ ui }: MachinesProps): ReactNode {
  const showsMachines = useStore(ui, (state) => state.showsMachines);
  return showsMachines && <RunMachineStrip />;
}

export function MachinesToggle({ ui }: MachinesProps): ReactNode {
  const showsMachines = useStore(ui, (state) => state.showsMachines);
  return (
    <button
      type="button"
      className="button button-plain"
      aria-pressed={showsMachines}
      title="Show the state machines of the server that acts"
      onClick={() => ui.setState({ showsMachines: !showsMachines })}
    >
      Machines
    </button>
  );
}
