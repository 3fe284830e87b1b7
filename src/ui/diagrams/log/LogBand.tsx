import type { CSSProperties, ReactNode } from 'react';
import type { LogFieldValue } from './model';
import type { SlotScale } from './slotScale';
import type { GridCellProps } from './useGridFocus';

interface LogBandProps {
  readonly id: string;
  readonly name: string;
  readonly value: LogFieldValue | null;
  readonly row: number;
  /** How many of the row's bands are above this one. */
  readonly line: number;
  readonly scale: SlotScale;
  /** The first and last visible column. */
  readonly visible: readonly [number, number];
  readonly gridProps: GridCellProps;
  readonly children: ReactNode;
}

/** State that covers many slots at once, drawn above a row's cells. */
export function LogBand(props: LogBandProps) {
  const { id, name, value, row, line, scale, visible, gridProps, children } = props;
  const [first, last] = value?.band?.columns ?? visible;
  const outOfView = first > visible[1] ? 'after' : last < visible[0] ? 'before' : undefined;
  const box = outOfView ? scale.getSpan(...visible) : scale.getSpan(first, last);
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
      data-bracket={value?.band?.columns && !outOfView ? true : undefined}
      data-out-of-view={outOfView}
      data-lit={value?.highlight}
      {...gridProps}
    >
      {value?.band && (
        <>
          <span>{value.band.text}</span>
          {value.band.brief && <b>{value.band.brief}</b>}
          {!value.band.columns && <i className="log-band-arrow" />}
        </>
      )}
      {children}
    </div>
  );
}
