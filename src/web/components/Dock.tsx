import { ChevronLast } from 'lucide-react';
import type { ReactElement, ReactNode } from 'react';
import { useSession } from '../hooks/useSession.ts';
import { PositionSlider } from './PositionSlider.tsx';
import './dock.css';

interface DockProps {
  /** A `row` has only the playback. The others wrap as needed, and `tall` gives the slider a row of its own. */
  readonly layout: 'row' | 'compact' | 'tall';
  /** The form that sends requests, if the run has one here. */
  readonly requests: ReactNode;
  /** The switch that goes with that form. A phone has it in another row. */
  readonly keepSending: ReactNode;
  /** The buttons that go back, play and go on. */
  readonly transport: ReactNode;
  /** The buttons for the run's two ends. */
  readonly toStart: ReactNode;
  readonly toEnd: ReactNode;
  /** The buttons that go by single steps, and by a script's slides. */
  readonly steps?: ReactNode;
  readonly slides?: ReactNode;
  /** The less common controls. */
  readonly extras: ReactNode;
}

/** The content of the button `toEnd`. It is the shortest way to a run's result, so it has words wherever they fit. */
export function GoToEndLabel(): ReactElement {
  return (
    <>
      <span className="dock-end-words">Go to end</span>
      <ChevronLast />
    </>
  );
}

/** The playback bar. In Present and in a compact sandbox, it also holds the requests. */
export function Dock(props: DockProps): ReactElement {
  const { requests, keepSending, transport, toStart, toEnd, steps, slides, extras } = props;
  const isHeld = useSession((state) => state.isHeldByPointer);
  return (
    <div className="dock unscaled" data-layout={props.layout}>
      {requests}
      {keepSending}
      <div className="dock-transport">{transport}</div>
      {steps && <div className="dock-steps">{steps}</div>}
      <div className="dock-position" data-waiting={isHeld || undefined}>
        {slides}
        {toStart}
        <PositionSlider />
        {toEnd}
        {isHeld && <p className="dock-waiting">Waiting while you point at the timeline</p>}
      </div>
      <div className="dock-extras">{extras}</div>
    </div>
  );
}
