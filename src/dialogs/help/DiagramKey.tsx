import { type ReactElement, type ReactNode, useMemo } from 'react';
import { useProtocolTerms } from '../../page/hooks/useVocabulary';
import { ClusterDiagram } from '../../ui/diagrams/cluster/ClusterDiagram';
import { LogGrid } from '../../ui/diagrams/log/LogGrid';
import { Timeline } from '../../ui/diagrams/timeline/Timeline';
import { VotesDiagram } from '../../ui/diagrams/votes/VotesDiagram';
import { getKeyCluster, getKeyLog, getKeyVotes, KEY_TIMELINE } from './diagramKeyModels';
import './diagramKey.css';

/** One moment of a run in the four diagrams, each with a label that says how to read it. */
export function DiagramKey(): ReactElement {
  const terms = useProtocolTerms();
  const [cluster, log, votes] = useMemo(
    () => [getKeyCluster(terms), getKeyLog(terms), getKeyVotes(terms)] as const,
    [terms],
  );
  return (
    <section className="diagram-key" aria-label="One moment in the four diagrams">
      <Labelled
        name="Cluster"
        label="A card is a server. A solid arrow has arrived, and a dotted one is in flight. Ballot 1.S1 is S1’s first round."
      >
        <ClusterDiagram model={cluster} density="compact" />
      </Labelled>
      <Labelled
        name="Timeline"
        label="The same run, with time going right. A cross is a dropped message, and a dot or a value on an arrow is in flight. A column stands for a whole instance or, in Ballots, for one phase."
      >
        <Timeline model={KEY_TIMELINE} density="compact" name="Example" />
      </Labelled>
      <Labelled
        name="Log"
        label="A row for each server and a column for each slot, or instance. A value has one colour everywhere."
      >
        <LogGrid model={log} density="compact" />
      </Labelled>
      <Labelled
        name="Votes"
        label="One slot, with a row for each ballot. The outline marks a majority that voted in one ballot."
      >
        <VotesDiagram model={votes} />
      </Labelled>
    </section>
  );
}

interface LabelledProps {
  readonly name: string;
  readonly label: string;
  readonly children: ReactNode;
}

/** The example's servers and cells are hidden from screen readers, which have the real ones. */
function Labelled({ name, label, children }: LabelledProps): ReactElement {
  return (
    <figure>
      <figcaption>
        <b>{name}.</b> {label}
      </figcaption>
      <div aria-hidden="true" inert>
        {children}
      </div>
    </figure>
  );
}
