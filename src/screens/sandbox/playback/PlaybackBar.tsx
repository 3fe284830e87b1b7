import { ArrowLeft, ArrowRight, ChevronFirst, ChevronLast, StepBack } from 'lucide-react';
import type { ReactElement } from 'react';
import { useMemo } from 'react';
import { useStore } from 'zustand';
import { BranchesPopover } from '../../../dialogs/compare/branches/BranchesPopover';
import { CountersBar } from '../../../dialogs/compare/CountersBar';
import { PositionSlider } from '../../../page/components/PositionSlider';
import {
  useHasDetails,
  usePageSession,
  useSession,
  useSessionPart,
} from '../../../page/hooks/useSession';
import { showsOnePicture } from '../../../page/layout';
import { RequestBar } from '../../../panels/key-value/RequestBar';
import { NOTHING_WILL_CHANGE } from '../../../session/playback/playback';
import { findNextStop } from '../../../session/playback/stops';
import { useShowsPhonePicture } from '../useShowsOnePicture';
import { NextActionHint } from './NextActionHint';
import { PlaybackButton } from './PlaybackButton';
import { PlaybackClock } from './PlaybackClock';
import { RunUntilMenu } from './RunUntilMenu';
import { SlideControls } from './SlideControls';
import { SpeedSelect } from './SpeedSelect';
import './playbackBar.css';

/**
 * The controls never move. Beside them are the requests or, where those have a panel, a hint.
 * With Details open, the counters and the clock are there instead.
 */
export function PlaybackBar(): ReactElement {
  const playing = useSession((state) => state.playing);
  const hasDetails = useHasDetails();
  const hasRequests = useHasRequestBar();
  const hasStatus = !useShowsPhonePicture();
  return (
    <div className="playback" role="toolbar" aria-label="Playback" data-quiet={!hasDetails}>
      <div className="playback-info">
        {hasRequests && <RequestBar />}
        {hasDetails && <CountersBar />}
        {hasStatus && <PlaybackStatus hasDetails={hasDetails} />}
      </div>
      <div className="playback-buttons">
        <PlaybackButton command="previous-phase" text="Previous" icon={<ArrowLeft />} />
        <NextPhaseButton />
        <PlaybackButton command={playing ? 'pause' : 'play'} text={playing ? 'Pause' : 'Play'} />
        <PlaybackButton command="step-back" text="Step back" icon={<StepBack />} />
        <PlaybackButton command="step" text="Step" />
      </div>
      <div className="playback-position-row">
        <SlideControls />
        <PlaybackButton command="start" icon={<ChevronFirst />} />
        <PositionSlider />
        <PlaybackButton command="end" icon={<ChevronLast />} />
      </div>
      <SpeedSelect />
    </div>
  );
}

function PlaybackStatus({ hasDetails }: { readonly hasDetails: boolean }): ReactElement {
  return (
    <div className="playback-status">
      {!hasDetails && <NextActionHint />}
      <BranchesPopover />
      {hasDetails && (
        <>
          <RunUntilMenu />
          <PlaybackClock />
        </>
      )}
    </div>
  );
}

function useHasRequestBar(): boolean {
  const hasClients = useSession(({ snapshot }) => snapshot.world.clerks.length > 0);
  const isOffered = useStore(
    useSessionPart('layout'),
    (layout) => showsOnePicture(layout) && !layout.hidden.includes('Key/value'),
  );
  return hasClients && isOffered;
}

/** A press while it is disabled says why, as the clicker's key does. */
function NextPhaseButton(): ReactElement {
  const { record, store } = usePageSession();
  // Only the end of a run can be its last stop. Looking ahead is too slow for every single step.
  const end = useSession(({ playing, eventIndex, length, captionTopic, lesson, snapshot }) => {
    const isStep = captionTopic === 'event' && eventIndex > 0;
    const isAtEnd = !playing && eventIndex === length && lesson.stepping === 'events';
    return isAtEnd && !isStep ? snapshot : null;
  });
  const isOver = useMemo(
    () => end !== null && findNextStop({ ...record, ...store.getState() }) === null,
    [end, record, store],
  );
  const obstacle = isOver ? NOTHING_WILL_CHANGE : undefined;
  return (
    <PlaybackButton
      command="next-phase"
      text="Next phase"
      icon={<ArrowRight />}
      primary
      obstacle={obstacle}
    />
  );
}
