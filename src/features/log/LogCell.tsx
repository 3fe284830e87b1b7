import { Check, Hand, X } from 'lucide-react';
import { memo, useRef } from 'react';
import { formatBallot } from '../../paxos/ballot';
import type { LogCellState } from '../../paxos/viewModels';
import { getColumnInsetStyle } from './gridLayout';
import { LogCellValue } from './LogCellValue';
import { useCellFlash } from './useCellFlash';
import type { RovingTabIndex } from './useRovingTabIndex';

interface LogCellProps {
  readonly cell: LogCellState;
  /** Zero-based, not counting the frozen columns. */
  readonly column: number;
  /** Set if the hovered or selected item refers to this cell. */
  readonly highlight: 'hover' | 'selection' | undefined;
  readonly gridProps: ReturnType<RovingTabIndex['props']>;
}

/**
 * The accessible name covers everything that is drawn, except the ballot of a vote that has since
 * been decided.
 */
function arePropsEqual(a: LogCellProps, b: LogCellProps): boolean {
  return (
    a.gridProps['aria-label'] === b.gridProps['aria-label'] &&
    a.gridProps['aria-selected'] === b.gridProps['aria-selected'] &&
    a.gridProps['data-row'] === b.gridProps['data-row'] &&
    a.gridProps.tabIndex === b.gridProps.tabIndex &&
    a.cell.ballot === b.cell.ballot &&
    a.highlight === b.highlight
  );
}

/**
 * One server's state in one slot. Each state has its own shape, pattern and glyph, so that none
 * relies on colour alone.
 */
export const LogCell = memo(function LogCell({ cell, column, highlight, gridProps }: LogCellProps) {
  const { server, seq, state, unseen, hole, down } = cell;
  const ref = useRef<HTMLDivElement>(null);
  const name = gridProps['aria-label'];
  useCellFlash(ref, name);
  return (
    <div
      ref={ref}
      className="log-cell"
      title={name}
      data-server={server}
      data-seq={seq}
      data-state={state}
      data-lit={highlight}
      data-unseen={unseen ?? undefined}
      data-hole={hole || undefined}
      data-down={down || undefined}
      style={getColumnInsetStyle(column)}
      {...gridProps}
    >
      <span className="log-box">
        <CellContent {...cell} />
      </span>
    </div>
  );
}, arePropsEqual);

function CellContent({ state, value, ballot, hole, unseen }: LogCellState) {
  if (state === 'forgotten') return <X className="log-glyph" />;
  // An empty cell gets no glyph: it holds no value that could differ.
  const sign = value !== null && unseen && (
    <span className="log-star">{CHOSEN_GLYPHS[unseen]}</span>
  );
  const at = ballot && <span className="log-ballot">{formatBallot(ballot)}</span>;
  if (hole) {
    return (
      <>
        <span className="log-hole">hole</span>
        <span className="log-value">
          {value !== null && <LogCellValue value={value} />}
          {at}
          {sign}
        </span>
      </>
    );
  }
  switch (state) {
    case 'decided':
      return (
        <>
          <LogCellValue value={value ?? ''} />
          <span className="log-value">
            <Check className="log-glyph" />
            {sign || at}
          </span>
        </>
      );
    case 'accepted':
      return (
        <>
          <LogCellValue value={value ?? ''} />
          <span className="log-value">
            {at}
            {sign}
          </span>
        </>
      );
    case 'promised':
      return (
        <span className="log-value">
          <Hand className="log-glyph" />
          {at}
        </span>
      );
    case 'untouched':
      return <span className="log-dot">·</span>;
  }
}

/** Whether the value that a server holds is the chosen one. */
const CHOSEN_GLYPHS = { same: '★', other: '≠' } as const;
