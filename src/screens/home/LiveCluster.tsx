import { Pause, Play } from 'lucide-react';
import { type ReactElement, useEffect, useMemo, useState, useSyncExternalStore } from 'react';
import { useStore } from 'zustand';
import { buildLogModel } from '../../diagram-models/log/buildLogModel';
import { SessionProvider, useSession, useSessionPart } from '../../page/hooks/useSession';
import { useProtocolTerms } from '../../page/hooks/useVocabulary';
import type { PageSession } from '../../page/pageSession';
import { useClusterModel, useMessageMotion } from '../../panels/cluster/useClusterModel';
import { RunMachineStrip } from '../../panels/state-machines/RunMachineStrip';
import { useFocusedTimeline } from '../../panels/timeline/useFocusedTimeline';
import { useTimelineSource } from '../../panels/timeline/useTimelineSource';
import { findEnvelope } from '../../sim/world';
import { ClusterDiagram } from '../../ui/diagrams/cluster/ClusterDiagram';
import { LogGrid } from '../../ui/diagrams/log/LogGrid';
import { Timeline } from '../../ui/diagrams/timeline/Timeline';
import { useIsOnScreen } from '../../ui/useIsOnScreen';
import { useMediaQuery } from '../../ui/useMediaQuery';
import type { LiveRun } from './liveRun';

const TIMELINE_OPTIONS = {
  filter: { slot: null, showsRoutine: false, showsPolls: false },
  isBare: true,
};
const LOG_COLUMNS = 5;

interface LiveProps {
  readonly run: LiveRun;
}

/** The running cluster, with its timeline and log. It rests while it is out of view. */
export function LiveCluster({ run }: LiveProps): ReactElement {
  const [ref, isOnScreen] = useIsOnScreen<HTMLElement>();
  const prefersStill = useMediaQuery('(prefers-reduced-motion: reduce)');
  const isTouch = useMediaQuery('(hover: none)');
  const [isPaused, setPaused] = useState(prefersStill);
  const isVisible = useIsPageVisible();
  const sentence = useStore(run.session.store, run.getSentence);
  // If a statechart cannot be downloaded, it is the page that has to say so.
  const reportError = useSessionPart('reportError');
  const session = useMemo(() => ({ ...run.session, reportError }), [run, reportError]);
  useEffect(() => {
    run.setRunning(isOnScreen && isVisible && !isPaused);
    return () => run.setRunning(false);
  }, [run, isOnScreen, isVisible, isPaused]);
  return (
    <section ref={ref} className="live" aria-label="Live cluster">
      <div className="live-caption">
        {/* A screen reader would talk without end about a running cluster. */}
        <p aria-live={isPaused ? 'polite' : 'off'}>{sentence}</p>
        <button type="button" className="button button-plain" onClick={() => setPaused(!isPaused)}>
          {isPaused ? (
            <Play size={16} aria-hidden="true" />
          ) : (
            <Pause size={16} aria-hidden="true" />
          )}
          {isPaused ? 'Play' : 'Pause'}
        </button>
      </div>
      {/* The diagrams read only the base session, so it can stand in for the page's. */}
      <SessionProvider value={session as PageSession}>
        <LiveServers run={run} />
        <LiveTimeline run={run} />
        <LiveLog />
        <RunMachineStrip />
      </SessionProvider>
      <p className="live-hint">
        {isTouch ? 'Tap' : 'Click'} a server to crash it, or a message to drop it.
      </p>
    </section>
  );
}

function LiveServers({ run }: LiveProps): ReactElement {
  const hover = useSessionPart('hover');
  const model = useClusterModel();
  return (
    <section
      className="live-servers"
      aria-label="Cluster"
      onPointerMove={run.session.playback.noteAiming}
    >
      <ClusterDiagram
        model={model}
        density="compact"
        highlight={null}
        motion={useMessageMotion()}
        getButtonProps={(target) => ({
          // The second click of a double click would undo the first.
          onClick: ({ detail }) =>
            detail < 2 &&
            (target.kind === 'server'
              ? run.toggleServer(target.server)
              : run.dropMessage(target.id)),
          // A message slows down under the pointer.
          onPointerEnter: () => hover(target),
          onPointerLeave: () => hover(null),
        })}
      />
    </section>
  );
}

function LiveTimeline({ run }: LiveProps): ReactElement {
  const source = useTimelineSource();
  const model = useFocusedTimeline(source, TIMELINE_OPTIONS);
  return (
    <section className="live-timeline" aria-label="Timeline">
      <Timeline
        model={model}
        density="compact"
        name="Space-time diagram of the latest request"
        getAction={(target) =>
          target.kind === 'arrow' && findEnvelope(source.snapshot.world, target.id)
            ? { label: 'drop it', perform: () => run.dropMessage(target.id) }
            : null
        }
      />
    </section>
  );
}

function LiveLog(): ReactElement {
  const snapshot = useSession((state) => state.snapshot);
  const scenario = useSession((state) => state.scenario);
  const labels = useProtocolTerms();
  const model = useMemo(() => {
    const shown = {
      fields: ['store'],
      showsChosen: true,
      showsGarbageCollection: true,
    } as const;
    return {
      ...buildLogModel({ snapshot, scenario, labels, ...shown }),
      notes: [],
      footerLines: 1,
      boundaryLabel: { text: 'Min', brief: 'Min' },
    };
  }, [snapshot, scenario, labels]);
  return (
    <section className="live-log" aria-label="Log">
      <LogGrid model={model} density="compact" maxColumns={LOG_COLUMNS} />
    </section>
  );
}

function useIsPageVisible(): boolean {
  return useSyncExternalStore(subscribeToVisibility, () => !document.hidden);
}

function subscribeToVisibility(onChange: () => void): () => void {
  document.addEventListener('visibilitychange', onChange);
  return () => document.removeEventListener('visibilitychange', onChange);
}
