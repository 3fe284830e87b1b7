import { AcceptorRegister } from './AcceptorRegister';
import { type BasicCardLabels, TALLY_LABEL_BY_PHASE } from './cardLabels';
import { EMPTY_PLACEHOLDER } from './commonCardLabels';
import { DecidedValue } from './DecidedValue';
import type { CardShape } from './geometry/clusterLayout';
import { PhaseIcon } from './PhaseIcon';

interface BasicCardBodyProps {
  readonly labels: BasicCardLabels;
  readonly seq: number;
  readonly kind: CardShape['kind'];
}

/** The proposer's phase or, if it is idle, the decided value. */
export function BasicCardHeadline({ labels, kind }: Omit<BasicCardBodyProps, 'seq'>) {
  const { decided, phase, ballot, tally } = labels;
  if (!phase) return decided === null ? null : <DecidedValue value={decided} />;
  if (!hasTally(kind)) {
    return (
      <span className="card-phase">
        <PhaseIcon phase={phase} /> {phase === 'outvoted' ? 'waits' : shortenTally(tally)}
      </span>
    );
  }
  if (kind === 'medium') return <span className="card-phase">{phase}</span>;
  return (
    <span className="card-phase">
      {phase === 'outvoted' ? 'outvoted, waits' : `${phase} ${ballot}`}
    </span>
  );
}

/** The acceptor's registers and the proposer's progress. */
export function BasicCardRows(props: BasicCardBodyProps) {
  const { labels, kind } = props;
  return (
    <>
      <CardRegisters {...props} />
      {hasTally(kind) && labels.phase && <Tally labels={labels} kind={kind} />}
    </>
  );
}

function Tally({ labels, kind }: Omit<BasicCardBodyProps, 'seq'>) {
  const { phase, ballot, tally } = labels;
  if (!phase) return null;
  if (kind === 'medium' || phase === 'outvoted') {
    return (
      <span className="card-tally">
        <span className="mono">{ballot}</span>
        {tally && (
          <b>
            <PhaseIcon phase={phase} /> {shortenTally(tally)}
          </b>
        )}
        {phase === 'outvoted' && kind === 'medium' && <span>waits</span>}
      </span>
    );
  }
  return (
    <span className="card-tally">
      <span>{TALLY_LABEL_BY_PHASE[phase]}</span>
      <b>{tally}</b>
    </span>
  );
}

const hasTally = (kind: CardShape['kind']) => kind === 'full' || kind === 'medium';

const shortenTally = (tally: string) => tally.replace(' of ', '/');

function CardRegisters({ labels, seq, kind }: BasicCardBodyProps) {
  if (labels.state === 'forgotten') return <span className="card-gone">forgotten</span>;
  if (labels.state === 'lost') return <span className="card-gone">disk empty</span>;
  if (kind === 'chip') {
    return labels.value === null ? (
      <AcceptorRegister name="n_p" ballot={labels.promised} seq={seq} />
    ) : (
      <AcceptorRegister name="v_a" value={labels.value} seq={seq} />
    );
  }
  return (
    <span className="card-registers">
      <AcceptorRegister name="n_p" ballot={labels.promised} seq={seq} />
      <AcceptorRegister name="n_a" ballot={labels.voted} seq={seq} />
      <AcceptorRegister
        name="v_a"
        ballot={labels.value === null ? EMPTY_PLACEHOLDER : ''}
        value={labels.value}
        seq={seq}
      />
    </span>
  );
}
