import { LayoutGrid } from 'lucide-react';
import { useEffect, useMemo, useState } from 'react';
import { createStore, useStore } from 'zustand';
import { type OnStage, titleOnStage, USUAL_PLACE } from '../../store/commands/ofStage';
import { topicsOf } from '../../store/reading/besideLog';
import { askedOf } from '../../store/session/questions';
import { unfoldedIn } from '../../store/session/unfolding';
import { onDemand } from '../common/onDemand';
import { useMedia } from '../common/useMedia';
import { useSession, useVerbs } from '../common/useSession';
import { OfferingContext } from './offering';
import { Picture } from './Picture';
import { QuizSwitch } from './QuizSwitch';
import { StageCaption } from './StageCaption';
import { StageControls } from './StageControls';
import { StageLog } from './StageLog';
import { StageQuestion } from './StageQuestion';
import { StageTitle } from './StageTitle';
import { useSpeakerWindow } from './useSpeakerWindow';
import { useStageKeys } from './useStageKeys';
import { useTold } from './useTold';
import './stage.css';

const Unfolded = onDemand(async () => (await import('../unfolded/Unfolded')).Unfolded);
const Lecture = onDemand(async () => (await import('../lecture/Lecture')).Lecture);
const StageHelp = onDemand(async () => (await import('./StageHelp')).StageHelp);

/** For whoever draws a story elsewhere. Taken from here, the stage stays one piece that is loaded at once. */
export { OfferingContext, Picture, StageLog };

/** The page as a story is told on it: one sentence, one picture, back and next. */
export function Stage() {
  const layout = useVerbs('layout');
  const openForm = useVerbs('openForm');
  const scenario = useSession((state) => state.scenario);
  const { spotlight, seq, hasLog: tellsOfLog } = useTold();
  const unfolded = useSession(unfoldedIn);
  // Whatever stands beside the servers has the place of the log.
  const hasLog = tellsOfLog || unfolded !== null;
  const quizMe = useSession((state) => state.preferences.quizMe);
  const isTall = useMedia('(max-aspect-ratio: 3/4)');
  const [speaker, openSpeakerWindow] = useSpeakerWindow();
  const place = useMemo(() => createStore(() => USUAL_PLACE), []);
  const stage = useMemo<OnStage>(
    () => ({ place, layout, openSpeakerWindow }),
    [place, layout, openSpeakerWindow],
  );
  const isHelped = useSession(({ form }) => form?.kind === 'help');
  const isAway = useAway();
  const isLecture = useStore(place, ({ sheet }) => sheet !== null) || speaker !== null || isAway;
  useStageKeys(stage);
  useStrayOffers();
  const asks = askedOf(scenario, quizMe).length > 0;
  // Three servers leave a corner free. The place is kept from the first beat on, so that nothing jumps.
  const isAside = asks && !hasLog && (isTall || scenario.cluster.peers > 3);
  return (
    <div
      className="stage"
      data-log={hasLog}
      data-asks={asks ? (isAside ? 'aside' : hasLog ? 'by-log' : 'in-corner') : undefined}
    >
      <header className="st-top">
        <StageTitle />
        <QuizSwitch />
        <button
          type="button"
          className="st-bench st-overview"
          aria-label="Overview"
          title={titleOnStage('overview')}
          onClick={() => place.setState({ sheet: 'overview' })}
        >
          <LayoutGrid aria-hidden="true" />
          <span>Overview</span>
        </button>
        <button
          type="button"
          className="st-bench"
          title={titleOnStage('bench')}
          onClick={() => layout.setState({ view: 'bench' })}
        >
          Bench
        </button>
        <button
          type="button"
          className="st-bench st-help"
          aria-label="Help"
          title={titleOnStage('help')}
          onClick={() => openForm({ kind: 'help' })}
        >
          ?
        </button>
      </header>
      <StageCaption />
      <main className="st-regions">
        <Picture
          shape={hasLog || isAside ? (isTall ? 'low' : 'half') : isTall ? 'tall' : 'wide'}
          spotlight={spotlight}
          seq={seq}
        />
        {unfolded !== null ? (
          <Unfolded server={unfolded} />
        ) : (
          hasLog && <StageLog seq={seq} spotlight={spotlight} most={isTall || asks ? 3 : 4} />
        )}
        <div className="st-questions">
          <StageQuestion />
        </div>
      </main>
      <StageControls stage={stage} />
      <Blank stage={stage} />
      {isHelped && <StageHelp showsMaps={tellsOfLog && topicsOf(scenario).includes('map')} />}
      {isLecture && <Lecture stage={stage} speaker={speaker} />}
    </div>
  );
}

/** A black screen; a tap ends it like any key. */
function Blank({ stage: { place } }: { readonly stage: OnStage }) {
  const isBlank = useStore(place, (state) => state.isBlank);
  if (!isBlank) return null;
  return (
    <button
      type="button"
      className="st-blank"
      aria-label="Blank screen: show the picture again"
      onClick={() => place.setState({ isBlank: false })}
    />
  );
}

/**
 * Whether the pointer has left the page, perhaps for the browser's own menu: what it prints from there has to be at hand.
 */
function useAway(): boolean {
  const [isAway, setAway] = useState(false);
  useEffect(() => {
    const leave = () => setAway(true);
    document.documentElement.addEventListener('mouseleave', leave, { once: true });
    return () => document.documentElement.removeEventListener('mouseleave', leave);
  }, []);
  return isAway;
}

/** What was offered at one moment is not offered at the next: things may have changed places under a pointer at rest. */
function useStrayOffers(): void {
  const hover = useVerbs('hover');
  const moment = useSession((state) => state.moment);
  // biome-ignore lint/correctness/useExhaustiveDependencies: at every other moment
  useEffect(() => hover(null), [hover, moment]);
}
