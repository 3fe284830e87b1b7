import { ChevronLast } from 'lucide-react';
import type { ReactElement, ReactNode } from 'react';
import { useSession } from '../hooks/useSession.ts';
import { PositionSlider } from './PositionSlider.tsx';
import './dock.css';

interface DockProps {
  /**
   * How the playback bar is arranged. `row` is a single row with only the playback controls.
   * `compact` and `tall` wrap as needed, and `tall` also gives the slider a row of its own.
   */
  readonly layout: 'row' | 'compact' | 'tall';
  /** The form for sending client requests, if this screen shows it in the playback bar. */
  readonly requests: ReactNode;
  /**
   * The *Keep sending* switch. It is separate from the request form in `requests`, because a phone
   * shows the two in different rows.
   */
  readonly keepSending: ReactNode;
  /** The main playback buttons: back, play or pause, and next. */
  readonly transport: ReactNode;
  /** The button that jumps to the start of the run. `toEnd` is the one that jumps to its end. */
  readonly toStart: ReactNode;
  readonly toEnd: ReactNode;
  /**
   * The buttons that move by a single event. `slides` has those that move between the slides of a
   * scripted scenario.
   */
  readonly steps?: ReactNode;
  readonly slides?: ReactNode;
  /**
   * The less common controls, such as the playback speed, which go at the end of the playback bar.
   */
  readonly extras: ReactNode;
}

/**
 * The content of the *Go to end* button. That button is the quickest way to see a run's result, so
 * it has a text label beside its icon wherever the label fits.
 */
export function GoToEndLabel(): ReactElement {
  return (
    <>
      <span className="dock-end-words">Go to end</span>
      <ChevronLast />
    </>
  );
}

/**
 * The playback bar. On the *Present* screen and in the sandbox's compact layout, it also holds the
 * form for sending requests.
 */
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
