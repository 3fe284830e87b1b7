import { ChevronDown } from 'lucide-react';
import { type ReactElement, useRef, useState } from 'react';
import { CommandButton } from '../../../page/components/CommandButton';
import { useReturnToLesson } from '../../../page/course/useReturnToLesson';
import { WayBackButton } from '../../../page/course/WayBackButton';
import { useEmbeddedIn } from '../../../page/hooks/useEmbeddedIn';
import { useSessionPart } from '../../../page/hooks/useSession';
import { BREAKPOINTS } from '../../../ui/breakpoints';
import { useMediaQuery } from '../../../ui/useMediaQuery';
import { FullPageLink } from '../../presentation/embed/FullPageLink';
import { useShowsOnePicture } from '../useShowsOnePicture';
import { DetailsToggle } from './DetailsToggle';
import { ClusterPickers } from './experiments/ClusterPickers';
import { Experiments } from './experiments/Experiments';
import { MoreMenu } from './MoreMenu';
import { SafetyStatus } from './SafetyStatus';
import { StartOverButton } from './StartOverButton';

/** What to run, whether it is safe, and the commands for the whole run. An embed cannot open anything else. */
export function Toolbar(): ReactElement {
  const isEmbedded = useEmbeddedIn() !== null;
  const hasOnePicture = useShowsOnePicture();
  // A phone's header has no room for the way back, unless it is so narrow that it has two lines.
  const isHeaderFull = useMediaQuery(
    `${BREAKPOINTS.phone} and (not ${BREAKPOINTS['small-phone']})`,
  );
  const hasWayBack = useReturnToLesson('slide') !== null && isHeaderFull && !isEmbedded;
  const layout = useSessionPart('layout');
  // Only a phone folds anything. A link to 'bench' starts unfolded, because browser scripts expect the selectors.
  const [isFolded, setFolded] = useState(() => {
    const { view, hasSideTabs } = layout.getState();
    return view !== 'bench' || hasSideTabs;
  });
  const toggle = useRef<HTMLButtonElement>(null);

  function fold(): void {
    setFolded(true);
    // The focused button is about to be hidden, unless the toggle is.
    toggle.current?.focus();
  }

  return (
    <>
      {isEmbedded ? (
        <h1 className="visually-hidden">Paxoscope</h1>
      ) : (
        <>
          <div className="sandbox-pickers" data-folded={isFolded || undefined}>
            <ClusterPickers />
          </div>
          <div className="sandbox-experiments" data-folded={isFolded || undefined}>
            <Experiments onStart={fold} />
          </div>
        </>
      )}
      <div className="sandbox-commands" data-crowded={hasWayBack}>
        {hasOnePicture ? <StartOverButton /> : <SafetyStatus />}
        {hasWayBack && <WayBackButton />}
        {!isEmbedded && (
          <button
            ref={toggle}
            type="button"
            className="button setup-toggle"
            title="Experiments, servers and protocol"
            aria-expanded={!isFolded}
            onClick={() => setFolded(!isFolded)}
          >
            Try <ChevronDown size={14} aria-hidden="true" />
          </button>
        )}
        <CommandButton command="undo">Undo</CommandButton>
        {isEmbedded ? <FullPageLink /> : <MoreMenu />}
        <DetailsToggle />
        {!isEmbedded && <CommandButton command="stage">Present</CommandButton>}
      </div>
    </>
  );
}
