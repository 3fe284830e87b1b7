import { ChevronFirst, ChevronLast, Pause, Play, StepBack, StepForward } from 'lucide-react';
import { useState } from 'react';
import { useSession } from '../../page/hooks/useSession';
import { MoreButton } from '../../ui/MoreButton';
import { BranchesPopover } from '../branches/BranchesPopover';
import { CountersBar } from '../compare/CountersBar';
import { PlaybackButton } from './PlaybackButton';
import { PlaybackClock } from './PlaybackClock';
import { PositionSlider } from './PositionSlider';
import { RunUntilMenu } from './RunUntilMenu';
import { SlideControls } from './SlideControls';
import { SpeedSelect } from './SpeedSelect';
import './playbackBar.css';

export function PlaybackBar() {
  const playing = useSession((state) => state.playing);
  const [more, setMore] = useState(false);
  return (
    <div className="playback" role="toolbar" aria-label="Playback" data-more={more || undefined}>
      <PlaybackButton command="start" icon={<ChevronFirst />} />
      <PlaybackButton command="step-back" icon={<StepBack />} />
      <PlaybackButton
        command={playing ? 'pause' : 'play'}
        icon={playing ? <Pause /> : <Play />}
        primary
      />
      <PlaybackButton command="step" icon={<StepForward />} />
      <PlaybackButton command="end" icon={<ChevronLast />} />
      <SpeedSelect />
      <MoreButton name="More about the run" open={more} onOpenChange={setMore} />
      <SlideControls />
      <div className="playback-course">
        <PositionSlider />
        <PlaybackClock />
        <RunUntilMenu />
        <CountersBar>
          <BranchesPopover />
        </CountersBar>
      </div>
    </div>
  );
}
