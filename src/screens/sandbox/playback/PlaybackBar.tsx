import {
  ChevronFirst,
  ChevronLast,
  ChevronLeft,
  ChevronRight,
  Pause,
  Play,
  StepBack,
  StepForward,
} from 'lucide-react';
import type { ReactElement } from 'react';
import { useStore } from 'zustand';
import { CommandButton } from '../../../page/components/CommandButton';
import { Dock } from '../../../page/components/Dock';
import { useEmbeddedIn } from '../../../page/hooks/useEmbeddedIn';
import { useIsNewRun } from '../../../page/hooks/useIsNewRun';
import { useIsRunOver } from '../../../page/hooks/useIsRunOver';
import { usePageSession, useSession, useSessionPart } from '../../../page/hooks/useSession';
import { showsOnePicture } from '../../../page/layout';
import { KeepSendingSwitch } from '../../../panels/key-value/KeepSendingSwitch';
import { RequestBar } from '../../../panels/key-value/RequestBar';
import { NOTHING_WILL_CHANGE } from '../../../session/playback/playback';
import { openNewRun } from '../../../session/sandbox/newRun';
import { PlaybackButton } from './PlaybackButton';
import { SlideControls } from './SlideControls';
import { SpeedSelect } from './SpeedSelect';
import './playbackBar.css';

/** The sandbox's dock. */
export function PlaybackBar(): ReactElement {
  const layout = useSessionPart('layout');

  const hasClients = useSession(({ snapshot }) => snapshot.world.clerks.length > 0);
  const hasRequests = useStore(layout, showsOnePicture) && hasClients;
  // The editor has an Undo button of its own.
  const isEditing = useStore(layout, ({ view }) => view === 'write');
  const isEmbedded = useEmbeddedIn() !== null;
  const offersKeepSending = hasRequests || (hasClients && !isEditing && !isEmbedded);
  return (
    <div className="playback" role="toolbar" aria-label="Playback">
      <Dock
        requests={hasRequests && <RequestBar />}
        keepSending={offersKeepSending && <KeepSendingSwitch />}
        transport={
          <>
            <PlaybackButton command="previous-phase" shape="words">
              <ChevronLeft /> Previous
            </PlaybackButton>
            <PlayButton />
            <NextPhaseButton />
          </>
        }
        toStart={
          <PlaybackButton command="start">
            <ChevronFirst />
          </PlaybackButton>
        }
        toEnd={
          <PlaybackButton command="end">
            <ChevronLast />
          </PlaybackButton>
        }
        slides={<SlideControls />}
        steps={
          <>
            <PlaybackButton command="step-back">
              <StepBack />
            </PlaybackButton>
            <PlaybackButton command="step">
              <span className="dock-optional">Step</span>
              <StepForward />
            </PlaybackButton>
          </>
        }
        extras={
          <>
            <SpeedSelect />
            {!isEditing && <CommandButton command="undo">Undo</CommandButton>}
            {!isEditing && !isEmbedded && <StartOverButton />}
          </>
        }
      />
    </div>
  );
}

function StartOverButton(): ReactElement {
  const session = usePageSession();
  return (
    <button type="button" className="button dock-optional" onClick={() => openNewRun(session, {})}>
      Start over
    </button>
  );
}

/** It becomes the black button once there is something to play. Until then, Put is. */
function PlayButton(): ReactElement {
  const isPlaying = useSession((state) => state.playing);
  const isNewRun = useIsNewRun();
  return (
    <PlaybackButton command={isPlaying ? 'pause' : 'play'} shape="round" isPrimary={!isNewRun}>
      {isPlaying ? <Pause /> : <Play />}
    </PlaybackButton>
  );
}

/** A press while it is disabled says why, as the clicker's key does. */
function NextPhaseButton(): ReactElement {
  const obstacle = useIsRunOver() ? NOTHING_WILL_CHANGE : undefined;
  return (
    <PlaybackButton command="next-phase" shape="words" obstacle={obstacle}>
      Next phase <ChevronRight />
    </PlaybackButton>
  );
}
