import type { ProtocolLabels } from '../../paxos/protocolLabels';
import type { Highlight } from '../../session/selectors/highlight';
import type { SelectionTarget } from '../../session/selectors/selectionTarget';
import type { RovingTabIndex } from './useRovingTabIndex';

export interface LogRowProps {
  /** Zero-based. */
  readonly row: number;
  /** The zero-based columns to render. Column 0 is slot `terms.first`. */
  readonly columns: readonly number[];
  /** The total number of columns. */
  readonly count: number;
  readonly terms: ProtocolLabels;
  readonly roving: RovingTabIndex;
  readonly highlights: { readonly hover: Highlight; readonly selection: Highlight };
  readonly selection: SelectionTarget | null;
}

export const getRowAriaProps = (row: number) =>
  ({ role: 'row', 'aria-rowindex': row + 1 }) as const;

export const getGridAriaProps = (slot: string, rows: number, columns: number) =>
  ({
    role: 'grid',
    'aria-label': `Log: server by ${slot}`,
    'aria-rowcount': rows,
    'aria-colcount': columns,
  }) as const;
