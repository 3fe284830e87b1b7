import { type ReactElement, type ReactNode, useMemo } from 'react';
import { BREAKPOINTS } from '../../design-system/breakpoints.ts';
import { useMediaQuery } from '../../design-system/useMediaQuery.ts';
import { ClusterDiagram } from '../../diagrams/cluster/view/ClusterDiagram.tsx';
import { measureLog } from '../../diagrams/log/sizes.ts';
import type { LogGridModel } from '../../diagrams/log/types.ts';
import { LogGrid } from '../../diagrams/log/view/LogGrid.tsx';
import { SANDBOX_ROOM, type SharedRows } from '../../diagrams/rowScale.ts';
import { TimelineWithLog } from '../../diagrams/TimelineWithLog.tsx';
import { Timeline } from '../../diagrams/timeline/view/Timeline.tsx';
import { VotesDiagram } from '../../diagrams/votes/view/VotesDiagram.tsx';
import { useProtocolTerms } from '../../hooks/useVocabulary.ts';
import {
  getKeyBallots,
  getKeyCluster,
  getKeyInstances,
  getKeyLog,
  getKeyVotes,
  KEY_TIMELINE,
} from './diagramKeyModels.ts';
import './diagramKey.css';

const LABELS = {
  Messages:
    'Time runs to the right. A dotted arrow is a message in flight, and a cross is a lost one. Each band holds one round, election or catch-up.',
  Log: 'Each server has a row. The bar ends at Done, the last instance that the server has finished with. The notch marks Min, the lowest Done that it has heard of plus one. It forgets everything before Min.',
  Ballots:
    'One instance, with a column for each phase and each server’s answer. Ballot 1.S1 is round 1 of S1.',
  Instances:
    'The whole run, with a column for each instance, or slot. A solid mark means that the server knows the decision.',
  Cluster: 'Who is up, and which messages are in flight. A dashed server has crashed.',
  Votes:
    '“Why this value?” shows a row for each ballot. The outline marks a majority that voted in one ballot.',
} as const;

/**
 * The legend in *Help*. It shows one example moment of a run in each of the four views, the log and
 * the votes diagram, each with a caption that says how to read it.
 */
export function DiagramKey(): ReactElement {
  const terms = useProtocolTerms();
  const [cluster, log, votes, ballots, instances] = useMemo(
    () =>
      [
        getKeyCluster(terms),
        getKeyLog(terms),
        getKeyVotes(terms),
        getKeyBallots(terms),
        getKeyInstances(terms),
      ] as const,
    [terms],
  );
  return (
    <section className="diagram-key" aria-label="One moment in every picture">
      <SandboxExample log={log} />
      <Labelled names={['Ballots']}>
        <Timeline model={ballots} density="compact" name="Example" />
      </Labelled>
      <Labelled names={['Instances']}>
        <Timeline model={instances} density="compact" name="Example" />
      </Labelled>
      <Labelled names={['Cluster']}>
        <ClusterDiagram model={cluster} density="compact" />
      </Labelled>
      <Labelled names={['Votes']}>
        <VotesDiagram model={votes} />
      </Labelled>
    </section>
  );
}

/**
 * The example of the *Messages* timeline and the log. On a wide screen they are side by side as in
 * the sandbox, with each server's line in the timeline leading into its row of the log.
 */
function SandboxExample({ log }: { readonly log: LogGridModel }): ReactElement {
  const isStacked = useMediaQuery(BREAKPOINTS.medium);
  const renderTimeline = (rows?: SharedRows): ReactElement => (
    <Timeline model={KEY_TIMELINE} density="compact" name="Example" rows={rows} />
  );
  const renderLog = (rows?: SharedRows): ReactElement => (
    <LogGrid model={log} density="compact" rows={rows} />
  );
  if (isStacked)
    return (
      <>
        <Labelled names={['Messages']}>{renderTimeline()}</Labelled>
        <Labelled names={['Log']}>{renderLog()}</Labelled>
      </>
    );
  return (
    <Labelled names={['Messages', 'Log']}>
      <TimelineWithLog
        lanes={KEY_TIMELINE.lanes.map(({ id }) => id)}
        serverCount={log.rows.length}
        log={measureLog(log, log.columnCount, 'compact')}
        room={SANDBOX_ROOM}
        renderTimeline={renderTimeline}
        renderLog={renderLog}
      />
    </Labelled>
  );
}

interface LabelledProps {
  readonly names: readonly (keyof typeof LABELS)[];
  readonly children: ReactNode;
}

/**
 * Shows example diagrams with the captions that explain them. The diagrams are hidden from screen
 * readers, so that their servers and cells are not mixed up with those of the real run.
 */
function Labelled({ names, children }: LabelledProps): ReactElement {
  return (
    <figure data-names={names.join(' ')}>
      <figcaption>
        {names.map((name) => (
          <span key={name}>
            <b>{name}.</b> {LABELS[name]}
          </span>
        ))}
      </figcaption>
      <div aria-hidden="true" inert>
        {children}
      </div>
    </figure>
  );
}
