import type { ReactNode } from 'react';
import { memoByValue } from '../../memoByValue';
import { getReasonProps } from '../../reasonProps';
import { ValueChip } from '../../ValueChip';
import type { LogCell } from './model';
import type { GridCellProps } from './useGridFocus';

interface LogCellViewProps {
  readonly cell: LogCell;
  readonly row: number;
  readonly slot: number;
  readonly gridProps: GridCellProps;
  readonly children: ReactNode;
}

/** One server's state in one slot. Each state is named, so that none relies on colour alone. */
export const LogCellView = memoByValue(function LogCellView(props: LogCellViewProps) {
  const { cell, row, slot, gridProps, children } = props;
  const { kind, accessibleName, value, detail, status } = cell;
  return (
    // biome-ignore lint/a11y/useAriaPropsSupportedByRole: the role is in gridProps
    <div
      className="log-cell"
      title={cell.reason ? undefined : accessibleName}
      {...getReasonProps(cell.reason)}
      aria-label={cell.highlight === 'difference' ? `${accessibleName}, differs` : accessibleName}
      aria-selected={cell.isSelected}
      data-server={row}
      data-seq={slot}
      data-state={kind}
      data-look={value ? (value.styleIndex ?? 'none') : undefined}
      data-hole={cell.isHole || undefined}
      data-majority={cell.majority}
      data-boundary={cell.isBoundary || undefined}
      data-lit={cell.highlight}
      {...gridProps}
    >
      {detail ? (
        <span className="log-content">
          {value && <ValueChip {...value} />}
          <span>{detail}</span>
        </span>
      ) : (
        value && <ValueChip {...value} />
      )}
      {status && <span className="log-status">{status}</span>}
      {children}
    </div>
  );
});
