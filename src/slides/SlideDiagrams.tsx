import { Fragment, type ReactNode, useCallback, useMemo } from 'react';
import { useSession } from '../page/hooks/useSession';
import { useDiagramsFade } from '../page/hooks/useTransition';
import { resolveSlideOptions, type SlideOptions } from '../session/lesson/slideOptions';
import type { SlideTransition } from '../session/lesson/slideTransition';
import { measureLog } from '../ui/diagrams/log/layout';
import { withRoomForColumns } from '../ui/diagrams/rowScale';
import { TimelineWithLog } from '../ui/diagrams/TimelineWithLog';
import { PresentationCluster } from './PresentationCluster';
import { PresentationLog } from './PresentationLog';
import { PresentationTimeline, useSlideTimeline } from './PresentationTimeline';
import { PresentationVotes } from './PresentationVotes';
import type { SlideDisplay } from './useSlideDisplay';
import { useSlideLog } from './useSlideLog';
import './slideLayout.css';

export interface SlideDiagramsProps extends SlideDisplay {
  /** The screen is in portrait, so the diagrams are stacked. */
  readonly isTall?: boolean;
  /** The stacked log is left out, and the timeline is drawn as it would be above it. */
  readonly omitsLog?: boolean;
  /** Shown in place of the log. */
  readonly logReplacement?: ReactNode;
}

/** A phone has no room for more lanes above as many rows. */
const MAX_STACKED_SERVERS = 6;

/** The diagrams of a slide, on screen, in thumbnails and in exported images. */
export function SlideDiagrams(props: SlideDiagramsProps) {
  const { isTall = false, omitsLog = false, logReplacement, ...display } = props;
  const { options } = display;
  const scenario = useSession((state) => state.scenario);
  const isLogAlone =
    isTall &&
    scenario.cluster.peers > MAX_STACKED_SERVERS &&
    options.diagrams.join() === 'timeline,log';
  const drawn = useMemo(
    (): SlideOptions => (isLogAlone ? { ...options, diagrams: ['log'] } : options),
    [isLogAlone, options],
  );
  const diagrams = drawn.diagrams.filter((one) => !(omitsLog && one === 'log'));
  const slide = useSession(({ lesson }) => lesson.slide);
  const changesDiagrams = useCallback(
    ({ origin }: SlideTransition) => {
      const [left, shown] = [origin, { slide }].map((stop) => {
        const { diagrams, picture } = resolveSlideOptions(scenario, stop);
        return [...diagrams, picture].join();
      });
      return left !== shown;
    },
    [scenario, slide],
  );
  const ref = useDiagramsFade(changesDiagrams);
  const [hasTimeline, hasLog] = [diagrams.includes('timeline'), diagrams.includes('log')];
  return (
    <div
      ref={ref}
      className="slide-diagrams"
      data-diagrams={diagrams.join(' ')}
      data-picture={options.picture}
      data-tall={isTall}
    >
      {/* A diagram that is mounted anew is measured before it is painted. */}
      <Fragment key={`${scenario.title} ${diagrams}`}>
        {diagrams.includes('cluster') && <PresentationCluster {...display} />}
        {hasTimeline && hasLog && !isTall ? (
          <SlideTimelineWithLog {...display} />
        ) : (
          <>
            {hasTimeline && <SlideTimeline {...display} hidesRoles={hasLog} />}
            {hasLog && (logReplacement ?? <SlideLog {...display} options={drawn} />)}
          </>
        )}
        {diagrams.includes('votes') && <PresentationVotes {...display} />}
      </Fragment>
    </div>
  );
}

/** Above a log, which names the acceptors, the lanes' roles would take half of a phone's width. */
function SlideTimeline(props: SlideDisplay & { readonly hidesRoles: boolean }): ReactNode {
  const { hidesRoles } = props;
  const timeline = useSlideTimeline(props);
  const full = timeline.model;
  const model = useMemo(
    () => (hidesRoles ? { ...full, lanes: full.lanes.map(({ roles: _, ...lane }) => lane) } : full),
    [full, hidesRoles],
  );
  return <PresentationTimeline {...timeline} model={model} />;
}

function SlideLog(display: SlideDisplay): ReactNode {
  return <PresentationLog log={useSlideLog(display)} />;
}

function SlideTimelineWithLog(display: SlideDisplay): ReactNode {
  const timeline = useSlideTimeline(display);
  const fullLog = useSlideLog(display);
  // Ballots need the room that the log keeps for the slots of later slides.
  const usedColumns = Math.min(fullLog.columnCount, fullLog.model.columnCount);
  const log =
    display.options.picture === 'ballots' ? { ...fullLog, columnCount: usedColumns } : fullLog;
  const measures = measureLog(log.model, log.columnCount);
  return (
    <TimelineWithLog
      lanes={timeline.model.lanes.map(({ id }) => id)}
      serverCount={log.model.rows.length}
      log={timeline.model.hasOnlyColumns ? withRoomForColumns(measures) : measures}
      renderTimeline={(rows) => <PresentationTimeline {...timeline} rows={rows} />}
      // Mounted anew once the card is measured, the log knows its width before it is painted.
      renderLog={(rows) => <PresentationLog key={rows.scale.step()} log={log} rows={rows} />}
    />
  );
}
