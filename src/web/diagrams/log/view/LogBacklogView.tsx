import { type CSSProperties, type MouseEvent, type ReactElement, useState } from 'react';
import { clamp } from '#lib/geometry';
import {
  nameSlots,
  type PlacedBacklog,
  type PlacedSpan,
  placeRanges,
} from '../layout/placeBacklog';
import { countColumns } from '../layout/selectBacklog';
import type { Track } from '../layout/selectColumns';
import type { RowContext } from './rowContext';
import type { CellRole } from './useGridFocus';
import './logBacklog.css';

interface BacklogProps {
  readonly context: RowContext;
  readonly track: Track;
}

const getStyle = ({ left, width }: PlacedSpan): CSSProperties => ({
  left: `${left.toFixed(2)}em`,
  width: `${width.toFixed(2)}em`,
});

/** A backlog is one cell of the grid for a screen reader. It takes no focus, since the arrow keys scroll to its slots. */
function getGridProps({ context, track }: BacklogProps, name: string, role?: CellRole) {
  return {
    role: context.getCellProps(0, 0, role).role,
    'aria-label': name,
    'aria-colindex': track.first + 2,
    'aria-colspan': countColumns(track),
  };
}

export function BacklogHeading(props: BacklogProps): ReactElement {
  const { context, track } = props;
  return (
    <div
      className="log-column log-ranges"
      {...getGridProps(props, nameSlots(context.model, track), 'columnheader')}
    >
      {placeRanges(context, track).map((range) => (
        <span key={range.first} style={getStyle(range)}>
          {range.text}
        </span>
      ))}
    </div>
  );
}

interface BacklogRowProps extends BacklogProps, PlacedBacklog {
  /** The server's index among the model's rows. */
  readonly row: number;
}

/** One server's slots in a backlog. Pointing says the entry there, and a click scrolls to it. */
export function BacklogRow(props: BacklogRowProps): ReactElement {
  const { context, track, row, boxes, noOps, accessibleName } = props;
  const { model, scale } = context;
  /** The pointer's place as a share of the width, since slots move under a pointer that rests. */
  const [pointer, setPointer] = useState<number | null>(null);

  function findShare({ clientX, currentTarget }: MouseEvent): number {
    const { left, width } = currentTarget.getBoundingClientRect();
    return (clientX - left) / width;
  }
  function findColumn(share: number): number {
    const [from, to] = [scale.getEdge(track.first), scale.getEdge(track.last + 1)];
    return clamp(scale.findColumn(from + share * (to - from)), track.first, track.last);
  }
  function explain(share: number): string | undefined {
    const cell = model.getColumn(findColumn(share)).cells[row];
    return cell?.reason ?? cell?.accessibleName;
  }
  return (
    // biome-ignore lint/a11y: the role is in the grid's props, and the arrow keys scroll to the same slots
    <div
      className="log-backlog"
      {...getGridProps(props, accessibleName)}
      data-reason={pointer === null ? accessibleName : explain(pointer)}
      onPointerMove={(event) => setPointer(findShare(event))}
      onPointerLeave={() => setPointer(null)}
      onClick={(event) => context.onShow(findColumn(findShare(event)))}
    >
      {boxes.map((box, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a box keeps its element while it grows
        <span key={i} data-kind={box.kind} style={getStyle(box)}>
          {box.text}
        </span>
      ))}
      {noOps.map((mark) => (
        <i key={mark.first} style={getStyle(mark)} />
      ))}
    </div>
  );
}
