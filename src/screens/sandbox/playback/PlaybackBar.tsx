import { ChevronFirst, ChevronLast, Rewind, StepBack, StepForward } from 'lucide-react';
import type { ReactElement } from 'react';
import { useMemo } from 'react';
import { BranchesPopover } from '../../../dialogs/compare/branches/BranchesPopover';
import { CountersBar } from '../../../dialogs/compare/CountersBar';
import { PositionSlider } from '../../../page/components/PositionSlider';
import { useHasDetails, usePageSession, useSession } from '../../../page/hooks/useSession';
import { NOTHING_WILL_CHANGE } from '../../../session/playback/playback';
import { findNextStop } from '../../../session/playback/stops';
import { NextActionHint } from './NextActionHint';
import { PlaybackButton } from './PlaybackButton';
import { PlaybackClock } from './PlaybackClock';
import { RunUntilMenu } from './RunUntilMenu';
import { SlideControls } from './SlideControls';
import { SpeedSelect } from './SpeedSelect';
import './playbackBar.css';

/** The controls never move. The status line has a hint or, with Details, the counters and the clock. */
export function PlaybackBar(): ReactElement {
  const playing = useSession((state) => state.playing);
  const hasDetails = useHasDetails();
  return (
    <div className="playback" role="toolbar" aria-label="Playback">
      <div className="playback-buttons">
        <PlaybackButton command="previous-phase" icon={<Rewind />} />
        <PlaybackButton command="step-back" icon={<StepBack />} />
        <PlaybackButton command={playing ? 'pause' : 'play'} text={playing ? 'Pause' : 'Play'} />
        <PlaybackButton command="step" icon={<StepForward />} />
        <NextPhaseButton />
        <SpeedSelect />
      </div>
      <div className="playback-scrubber">
        <div className="playback-position-row">
          <SlideControls />
          <PlaybackButton command="start" icon={<ChevronFirst />} />
          <PositionSlider />
          <PlaybackButton command="end" icon={<ChevronLast />} />
        </div>
        <div className="playback-status">
          {hasDetails ? <CountersBar /> : <NextActionHint />}
          <BranchesPopover />
          {hasDetails && (
            <>
              <RunUntilMenu />
              <PlaybackClock />
            </>
          )}
        </div>
      </div>
    </div>
  );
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
  return <PlaybackButton command="next-phase" text="Next phase" primary obstacle={obstacle} />;
}
