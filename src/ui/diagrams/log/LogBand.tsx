import type { CSSProperties, ReactNode } from 'react';
import type { LogFieldValue } from './model';
import type { GridCellProps } from './useGridFocus';

interface LogBandProps {
  readonly id: string;
  readonly name: string;
  readonly value: LogFieldValue | null;
  readonly row: number;
  /** How many of the row's bands are above this one. */
  readonly line: number;
  readonly box: CSSProperties;
  readonly gridProps: GridCellProps;
  readonly children: ReactNode;
}

/** State that covers many slots at once, drawn above a row's cells. */
export function LogBand({ id, name, value, row, line, box, gridProps, children }: LogBandProps) {
  return (
    // biome-ignore lint/a11y/useAriaPropsSupportedByRole: the role is in gridProps
    <div
      className={value ? 'log-band' : 'visually-hidden'}
      style={value ? ({ ...box, '--log-band-line': line } as CSSProperties) : undefined}
      title={name}
      aria-label={name}
      data-server={row}
      data-field={id}
      data-unset={value?.band?.isUnset || undefined}
      data-lit={value?.highlight}
      {...gridProps}
    >
      {value?.band && (
        <>
          <span>{value.band.text}</span>
          <b>{value.band.brief}</b>
          <i className="log-band-arrow" />
        </>
      )}
      {children}
    </div>
  );
}
