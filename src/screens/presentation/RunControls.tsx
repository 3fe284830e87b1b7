import { ChevronFirst, ChevronLast, ChevronLeft, ChevronRight, Pause, Play } from 'lucide-react';
import type { ReactElement } from 'react';
import {
  formatPresentationTooltip,
  type PresentationContext,
} from '../../page/commands/presentationCommands';
import { ControlsToggle } from '../../page/components/ControlsToggle';
import { Dock } from '../../page/components/Dock';
import { DockButton } from '../../page/components/DockButton';
import { BackToLatestButton } from '../../page/components/VisitButtons';
import { useIsNewRun } from '../../page/hooks/useIsNewRun';
import { useIsRunOver } from '../../page/hooks/useIsRunOver';
import { useSession, useSessionPart } from '../../page/hooks/useSession';
import { NetworkFaults, NetworkMenu } from '../../panels/cluster/NetworkMenu';
import { KeepSendingSwitch } from '../../panels/key-value/KeepSendingSwitch';
import { RequestBar } from '../../panels/key-value/RequestBar';
import { PictureSwitch } from '../../panels/timeline/PictureSwitch';
import { NOTHING_WILL_CHANGE } from '../../session/playback/playback';
import { BREAKPOINTS } from '../../ui/breakpoints';
import { useMediaQuery } from '../../ui/useMediaQuery';
import { PresentationTools } from './PresentationTools';
import { MachinesToggle } from './PresentedMachines';
import { usePointerIdle } from './usePointerIdle';

/** On a laptop, more servers than this need the height of the slider's row. */
const MAX_ROOMY_LANES = 4;

/** The sandbox's dock below a presented run, with the presenter's tools above it. */
export function RunControls({
  presentation,
}: {
  readonly presentation: PresentationContext;
}): ReactElement {
  const { undo } = useSessionPart('actions');
  const { goToSlide } = useSessionPart('lessonPlayer');
  const title = useSession(({ scenario }) => scenario.title);
  const canUndo = useSession(({ undoable }) => undoable > 0);
  const hasClients = useSession(({ snapshot }) => snapshot.world.clerks.length > 0);
  const isShort = useMediaQuery(BREAKPOINTS.short);
  const isTall = useMediaQuery(BREAKPOINTS.tall);
  const hasManyLanes = useSession(({ scenario }) => scenario.cluster.peers > MAX_ROOMY_LANES);
  const needsHeight = isShort || (hasManyLanes && !isTall);
  const isIdle = usePointerIdle();
  // A new run's caption asks for a request, so its buttons have to show.
  const isNewRun = useIsNewRun();
  return (
    <footer className="presentation-controls" data-quiet={isIdle && !isNewRun}>
      <h1 className="visually-hidden">{title}</h1>
      <div className="presented-run-tools">
        <PictureSwitch offersCluster />
        <BackToLatestButton />
        <NetworkFaults />
        <PresentationTools presentation={presentation} />
      </div>
      <Dock
        layout={needsHeight ? 'compact' : 'tall'}
        requests={hasClients && <RequestBar />}
        keepSending={hasClients && <KeepSendingSwitch />}
        transport={<Transport />}
        toStart={
          <DockButton
            shape="icon"
            data-command="start"
            aria-label="Go to start"
            title="Go to start (Home)"
            onPress={() => goToSlide(0)}
          >
            <ChevronFirst />
          </DockButton>
        }
        toEnd={
          <DockButton
            shape="icon"
            data-command="end"
            aria-label="Go to end"
            title="Go to end (End)"
            onPress={() => goToSlide(Number.POSITIVE_INFINITY)}
          >
            <ChevronLast />
          </DockButton>
        }
        extras={
          <>
            <NetworkMenu />
            <MachinesToggle ui={presentation.ui} />
            <ControlsToggle startsFolded />
            <button
              type="button"
              className="button"
              title={formatPresentationTooltip('undo')}
              aria-disabled={!canUndo}
              onClick={() => canUndo && undo()}
            >
              Undo
            </button>
          </>
        }
      />
    </footer>
  );
}

/** Next is the black button here, because a talk goes from phase to phase. */
function Transport(): ReactElement {
  const { back, next, toggleSlideshow } = useSessionPart('lessonPlayer');
  const isPlaying = useSession(({ player, playing }) => playing || player === 'slideshow');
  const isAtStart = useSession(({ eventIndex }) => eventIndex === 0);
  const isNewRun = useIsNewRun();
  const isOver = useIsRunOver();
  return (
    <>
      <DockButton
        shape="words"
        data-stays
        title={formatPresentationTooltip('back')}
        isDisabled={isAtStart}
        onPress={back}
      >
        <ChevronLeft /> Back
      </DockButton>
      <DockButton shape="round" aria-label={isPlaying ? 'Pause' : 'Play'} onPress={toggleSlideshow}>
        {isPlaying ? <Pause /> : <Play />}
      </DockButton>
      <DockButton
        shape="words"
        data-stays
        isPrimary={!isNewRun}
        data-command="next-phase"
        title={isOver ? NOTHING_WILL_CHANGE : undefined}
        aria-disabled={isOver}
        onPress={next}
      >
        Next <ChevronRight />
      </DockButton>
    </>
  );
}
