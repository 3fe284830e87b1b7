import type { ReactElement, ReactNode } from 'react';
import './dock.css';

interface DockProps {
  /** The form that sends requests, if the run has one here. */
  readonly requests: ReactNode;
  /** The switch that goes with that form. A phone has it in another row. */
  readonly keepSending: ReactNode;
  /** The buttons that go back, play and go on. */
  readonly transport: ReactNode;
  /** The slider, with the buttons for its two ends. */
  readonly position: ReactNode;
  /** The less common controls. */
  readonly extras: ReactNode;
}

/** The controls of a run, in one row where they fit. The sandbox and Present share it. */
export function Dock({
  requests,
  keepSending,
  transport,
  position,
  extras,
}: DockProps): ReactElement {
  return (
    <div className="dock-frame">
      <div className="dock">
        {requests}
        {keepSending}
        <div className="dock-transport">{transport}</div>
        <div className="dock-position">{position}</div>
        <div className="dock-extras">{extras}</div>
      </div>
    </div>
  );
}
