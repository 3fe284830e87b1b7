import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { useSessionPart } from '../../hooks/useSession.ts';

/** Switches the machines' strip below a run of the user's own on and off. */
export function MachinesToggle(): ReactNode {
  const layout = useSessionPart('layout');
  const isOn = useStore(layout, (state) => state.presentsMachines);
  return (
    <button
      type="button"
      className="button button-plain"
      aria-pressed={isOn}
      title="Show the servers’ state machines"
      onClick={() => layout.setState({ presentsMachines: !isOn })}
    >
      Machines
    </button>
  );
}
