import type { ReactElement, ReactNode } from 'react';
import { BREAKPOINTS } from '../../ui/breakpoints';
import { useMediaQuery } from '../../ui/useMediaQuery';
import { useSession } from '../hooks/useSession';
import { PositionSlider } from './PositionSlider';
import './dock.css';

interface DockProps {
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

/** On a laptop, more servers than this need the height of the slider's row. */
const MAX_ROOMY_LANES = 4;

/** The controls of a run, under its slider. The sandbox and Present share it. */
export function Dock(props: DockProps): ReactElement {
  const { requests, keepSending, transport, toStart, toEnd, steps, slides, extras } = props;
  // A phone and a low window cannot spare a row for the slider, so there it stands among the buttons.
  const isSmall = useMediaQuery(`${BREAKPOINTS.narrow}, ${BREAKPOINTS.short}`);
  const isTall = useMediaQuery(BREAKPOINTS.tall);
  const hasManyLanes = useSession(({ scenario }) => scenario.cluster.peers > MAX_ROOMY_LANES);
  const isCompact = isSmall || (hasManyLanes && !isTall);
  const position = (
    <div className="dock-position">
      {isCompact && slides}
      {isCompact && toStart}
      <PositionSlider />
      {isCompact && toEnd}
    </div>
  );
  return (
    <div className="dock-frame">
      <div className="dock" data-compact={isCompact}>
        {!isCompact && position}
        {requests}
        {keepSending}
        <div className="dock-transport">
          {!isCompact && slides}
          {!isCompact && toStart}
          {transport}
          {!isCompact && toEnd}
          {!isCompact && steps}
        </div>
        {isCompact && position}
        <div className="dock-extras">
          {isCompact && steps}
          {extras}
        </div>
      </div>
    </div>
  );
}
