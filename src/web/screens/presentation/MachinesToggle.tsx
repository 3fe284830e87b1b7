import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { useSessionPart } from '../../hooks/useSession.ts';

/**
 * The *Machines* button, which shows or hides the row of state machines while the user presents
 * their own run.
 */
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
