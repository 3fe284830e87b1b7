import { TriangleAlert } from 'lucide-react';
import type { ReactNode } from 'react';
import { useSession } from '../page/hooks/useSession';
import { useTransitionFrame } from '../page/hooks/useTransition';
import type { SlideOptions } from '../session/lesson/slideOptions';
import { BREAKPOINTS } from '../ui/breakpoints';
import { useMediaQuery } from '../ui/useMediaQuery';
import { SlideDiagrams, type SlideDiagramsProps } from './SlideDiagrams';
import { SlideMachines } from './SlideMachines';
import { IdeaMark } from './SlideMarks';
import { canViolate, getSlideBanner } from './slideBanner';
import './slideFigure.css';

/**
 * A slide's diagrams and, below them, the idea being tried and the harm that it has done. A run in
 * which something can go wrong has that line from its start, so that nothing moves when it does.
 */
export function SlideFigure(props: SlideDiagramsProps): ReactNode {
  const { showsBug, showsViolation, hasRoomForMachines, diagrams } = props.options;
  const hasStatus = useSession(
    ({ scenario, snapshot: { world, violations } }) =>
      canViolate(scenario) || Boolean(world.broken?.length) || violations.length > 0,
  );
  // Three stacked pictures would leave the timeline too low, so a tablet keeps the log beside it.
  const isCrowded =
    Boolean(props.isTall) && hasRoomForMachines && diagrams.join() === 'timeline,log';
  const isPhone = useMediaQuery(BREAKPOINTS.phone);
  const isTall = isCrowded ? isPhone : Boolean(props.isTall);
  const omitted = isCrowded && isPhone ? findOmittedPart(props.options) : null;
  return (
    <div className="slide-figure">
      <SlideDiagrams {...props} isTall={isTall} omitsLog={omitted === 'log'} />
      {hasRoomForMachines && omitted !== 'machines' && <SlideMachines {...props} />}
      {hasStatus && (
        <div className="slide-status" aria-live="polite">
          <IdeaMark showsBug={showsBug} />
          {showsViolation && <Banner />}
        </div>
      )}
    </div>
  );
}

/**
 * A phone has room for only one of the log and the machines below a timeline. The log stays if
 * the slide points at a part of it that the machines do not show, such as the store.
 */
function findOmittedPart({ machines, point }: SlideOptions): 'log' | 'machines' {
  const needsLog = machines === null || point?.some((target) => 'part' in target);
  return needsLog ? 'machines' : 'log';
}

function Banner(): ReactNode {
  const scenario = useSession((state) => state.scenario);
  const words = useSession(({ preferences }) => preferences.words);
  const banner = getSlideBanner(scenario, useTransitionFrame().snapshot, words);
  return (
    banner && (
      <p className="slide-banner" data-kind={banner.kind}>
        <TriangleAlert aria-hidden="true" />
        <span>
          <b>{banner.title}.</b> {banner.reason}
        </span>
      </p>
    )
  );
}
