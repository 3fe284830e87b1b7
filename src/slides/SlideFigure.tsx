import { TriangleAlert } from 'lucide-react';
import type { ReactNode } from 'react';
import { useSession } from '../page/hooks/useSession';
import { useTransitionFrame } from '../page/hooks/useTransition';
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
  const { showsBug, showsViolation, hasRoomForMachines } = props.options;
  const hasStatus = useSession(
    ({ scenario, snapshot: { world, violations } }) =>
      canViolate(scenario) || Boolean(world.broken?.length) || violations.length > 0,
  );
  return (
    <div className="slide-figure">
      <SlideDiagrams {...props} />
      {hasRoomForMachines && <SlideMachines {...props} />}
      {hasStatus && (
        <div className="slide-status" aria-live="polite">
          <IdeaMark showsBug={showsBug} />
          {showsViolation && <Banner />}
        </div>
      )}
    </div>
  );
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
