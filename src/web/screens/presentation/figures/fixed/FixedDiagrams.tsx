import type { ReactNode } from 'react';
import { useElementSize } from '../../../../design-system/useElementSize.ts';
import type { ClusterModel } from '../../../../diagrams/cluster/types.ts';
import { ClusterDiagram } from '../../../../diagrams/cluster/view/ClusterDiagram.tsx';
import { measureLog } from '../../../../diagrams/log/sizes.ts';
import type { LogGridModel } from '../../../../diagrams/log/types.ts';
import { LogGrid } from '../../../../diagrams/log/view/LogGrid.tsx';
import type { SharedRows } from '../../../../diagrams/rowScale.ts';
import { TimelineWithLog } from '../../../../diagrams/TimelineWithLog.tsx';
import type { ArrowTimeline } from '../../../../diagrams/timeline/types/timelineModel.ts';
import { Timeline } from '../../../../diagrams/timeline/view/Timeline.tsx';
import '../../../../slides/slideLayout.css';
import './fixedDiagrams.css';

interface FixedDiagramsProps {
  readonly cluster?: ClusterModel;
  readonly timeline?: ArrowTimeline;
  /**
   * The log to draw. If there is also a timeline, the log goes beside it, with each row lined up
   * with its server's line.
   */
  readonly log?: LogGridModel;
  /** Whether the log is narrow enough to stay beside the timeline even on a phone. */
  readonly isNarrowLog?: boolean;
  /** Several logs to show for comparison, keyed by their titles. */
  readonly logs?: Readonly<Record<string, LogGridModel>>;
}

/**
 * Draws diagrams from prepared models rather than from a run, arranged like the diagrams of an
 * ordinary slide.
 */
export function FixedDiagrams({
  cluster,
  timeline,
  log,
  isNarrowLog = false,
  logs = {},
}: FixedDiagramsProps): ReactNode {
  const [box, { width, height }] = useElementSize<HTMLDivElement>();
  const isTall = height > width && !isNarrowLog;
  const diagrams = Object.entries({ cluster, timeline, log }).flatMap(([name, model]) =>
    model ? name : [],
  );
  return (
    <div ref={box} className="slide-diagrams" data-diagrams={diagrams.join(' ')} data-tall={isTall}>
      {cluster && (
        <section className="slide-cluster" aria-label="Cluster">
          <ClusterDiagram model={cluster} density="presentation" />
        </section>
      )}
      {timeline && log && !isTall ? (
        <TimelineWithLog
          lanes={timeline.lanes.map(({ id }) => id)}
          serverCount={log.rows.length}
          log={measureLog(log, log.columnCount)}
          renderTimeline={(rows) => renderTimeline(timeline, rows)}
          renderLog={(rows) => renderLog(log, 'Log', rows)}
        />
      ) : (
        <>
          {timeline && renderTimeline(timeline)}
          {log && renderLog(log, 'Log')}
        </>
      )}
      {Object.entries(logs).map(([title, model]) => (
        <div key={title} className="titled-log">
          <h3>{title}</h3>
          {renderLog(model, title)}
        </div>
      ))}
    </div>
  );
}

const renderTimeline = (model: ArrowTimeline, rows?: SharedRows): ReactNode => (
  <section className="slide-timeline" aria-label="Timeline">
    <Timeline
      model={model}
      rows={rows}
      density="presentation"
      name={`Space-time diagram of ${model.lanes.length} servers`}
    />
  </section>
);

const renderLog = (model: LogGridModel, name: string, rows?: SharedRows): ReactNode => (
  <section className="presentation-log" aria-label={name}>
    <LogGrid
      model={model}
      density="presentation"
      rows={rows}
      maxColumns={model.columnCount}
      focusColumn={0}
    />
  </section>
);
