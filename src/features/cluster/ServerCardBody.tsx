import { EarOff, Pause, Unplug } from 'lucide-react';
import { BasicCardHeadline, BasicCardRows } from './BasicCardBody';
import type { CardLabels } from './cardLabels';
import type { CardShape } from './geometry/clusterLayout';
import { LeaderCardHeadline, LeaderCardRows } from './LeaderCardBody';

interface ServerCardBodyProps {
  readonly label: string;
  readonly labels: CardLabels;
  readonly seq: number;
  readonly kind: CardShape['kind'];
}

/** The content of a server card. Empty rows keep their space. */
export function ServerCardBody({ label, labels, seq, kind }: ServerCardBodyProps) {
  return (
    <span className="card-face" aria-hidden>
      <span className="card-head">
        <span className="card-edge" />
        <span className="card-name">{label}</span>
        {labels.status === 'crashed' && <Unplug className="card-sign" />}
        {labels.status === 'paused' && <Pause className="card-sign" />}
        {labels.deaf && <EarOff className="card-sign" />}
        {labels.of === 'proposer' ? (
          <BasicCardHeadline labels={labels} kind={kind} />
        ) : (
          <LeaderCardHeadline labels={labels} kind={kind} />
        )}
      </span>
      {labels.of === 'proposer' ? (
        <BasicCardRows labels={labels} seq={seq} kind={kind} />
      ) : (
        <LeaderCardRows labels={labels} seq={seq} kind={kind} />
      )}
      <span className="card-bar" data-state={labels.state} />
    </span>
  );
}
