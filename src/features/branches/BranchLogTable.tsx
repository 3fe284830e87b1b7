import { Hand } from 'lucide-react';
import { useProtocolTerms } from '../../page/hooks/useVocabulary';
import { formatBallot } from '../../paxos/ballot';
import { formatShortEntry } from '../../paxos/valueLabels';
import type { LogCellState } from '../../paxos/viewModels';
import { formatAddress } from '../../sim/address';
import type { ComparisonSide } from './BranchComparison';
import type { SlotComparison } from './compareBranches';
import { DifferenceMark } from './DifferenceMark';

interface BranchLogTableProps {
  readonly side: ComparisonSide;
  readonly which: 'a' | 'b';
  readonly slots: readonly SlotComparison[];
}

/**
 * The chosen value and each server's entry for every slot of one branch, with differences marked.
 */
export function BranchLogTable({ side: { snapshot, name }, which, slots }: BranchLogTableProps) {
  const { position, chosen: word } = useProtocolTerms();
  if (slots.length === 0) return null;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: keyboard users scroll it with the arrow keys
    <section className="apart-scroll" tabIndex={0} aria-label={`Log of ${name}`}>
      <table className="apart-log">
        <thead>
          <tr>
            <th scope="col">{position}</th>
            {slots.map(({ seq }) => (
              <th key={seq} scope="col">
                {seq}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          <tr className="apart-chosen">
            <th scope="row">★ {word}</th>
            {slots.map(({ seq, chosen }) => (
              <td key={seq} data-differs={chosen.differs || undefined}>
                <span className="apart-cell">
                  {chosen.differs && <DifferenceMark />}
                  <span className="apart-text" title={chosen[which] ?? 'nothing'}>
                    {chosen[which] === null ? '–' : formatShortEntry(chosen[which])}
                  </span>
                </span>
              </td>
            ))}
          </tr>
          {snapshot.world.nodes.map(({ address, status }, i) => (
            <tr key={address}>
              <th scope="row">
                {formatAddress(address)}
                {status !== 'up' && (
                  <span className="apart-status">{status === 'crashed' ? 'down' : 'paused'}</span>
                )}
              </th>
              {slots.map(({ seq, cells }) => {
                const pair = cells[i];
                return (
                  pair && (
                    <td
                      key={seq}
                      data-state={pair[which].state}
                      data-differs={pair.differs || undefined}
                    >
                      <span className="apart-cell">
                        {pair.differs && <DifferenceMark />}
                        <CellText cell={pair[which]} />
                      </span>
                    </td>
                  )
                );
              })}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

function CellText({ cell: { state, ballot, value, hole } }: { cell: LogCellState }) {
  const text = value === null ? '' : formatShortEntry(value);
  const at = ballot === null ? '' : formatBallot(ballot);
  const label = {
    untouched: hole ? 'hole' : '·',
    promised: at,
    accepted: `${text} ${at}`,
    decided: `✓ ${text}`,
    forgotten: '✕',
  }[state];
  return (
    <>
      {state === 'promised' && <Hand size={12} aria-label="promised" />}
      <span className="apart-text" title={label}>
        {label}
      </span>
    </>
  );
}
