import {
  type CSSProperties,
  type FocusEvent,
  type KeyboardEvent,
  type MouseEvent,
  memo,
} from 'react';
import { BREAKPOINTS } from '../../breakpoints';
import { useElementSize } from '../../useElementSize';
import { useMediaQuery } from '../../useMediaQuery';
import { useRecycledKeys } from '../../useRecycledKeys';
import type { SharedRows } from '../rowScale';
import { LogFooter } from './LogFooter';
import { renderHead } from './LogHead';
import { type LogOverlays, type PlacedField, type RowContext, renderServerRow } from './LogRows';
import { EMPTY_COLUMNS, type LogLayout, layoutLogGrid, layoutSharedLog } from './layout';
import { getFirstColumn, getKeptColumns } from './mergeForgotten';
import type { LogDensity, LogGridModel, LogTarget } from './model';
import { createSlotScale, type SlotScale } from './slotScale';
import { useColumnWindow } from './useColumnWindow';
import { type GetCellProps, getStaticCellProps, useGridFocus } from './useGridFocus';
import './logGrid.css';

interface LogGridProps extends LogOverlays {
  readonly model: LogGridModel;
  readonly density: LogDensity;
  /** Puts the rows where a timeline has its lanes. The timeline then names the servers. */
  readonly rows?: SharedRows | undefined;
  /** Takes the height that it needs, instead of filling its parent. */
  readonly hasAutoHeight?: boolean;
  /** Beside a timeline, says what this is in the room that the clients' lanes leave above it. */
  readonly showsTitle?: boolean;
  readonly maxColumns?: number;
  /** Makes the cells narrow to show more slots. */
  readonly prefersSlots?: boolean;
  /** Columns to have in view until the user scrolls, the most important first. */
  readonly keptColumns?: readonly number[];
  /** A column to keep in view. When it changes, the log scrolls back to it. */
  readonly focusColumn?: number | null;
  /** A column to scroll into view once. */
  readonly revealColumn?: number | null;
  /** Without these, the grid is a static table. */
  readonly actions?: LogGridActions;
}

export interface LogGridActions {
  onSelect(target: LogTarget): void;
  onHover(target: LogTarget | null): void;
  /** Called for keys that the grid does not use. Returns whether the key was handled. */
  onKeyDown(target: LogTarget | null, event: KeyboardEvent): boolean;
}

/** The width of `.log-probe` in em. */
const PROBE_WIDTH = 10;
/** The room that `.log-title` needs, in em. */
const TITLE_HEIGHT = 1.9;

/** Each server's state in each slot, with its markers and store. Renders only visible columns. */
export const LogGrid = memo(function LogGrid(props: LogGridProps) {
  const { model, density, hasAutoHeight, maxColumns, actions, rows } = props;
  const [box, size] = useElementSize<HTMLDivElement>();
  const [probe, { width: probeWidth }] = useElementSize<HTMLElement>();
  const em = probeWidth / PROBE_WIDTH || 1;
  const isPhone = useMediaQuery(BREAKPOINTS.phone);
  const layout = rows
    ? layoutSharedLog(model, size.width / rows.fontSize, rows.scale.step(), maxColumns)
    : layoutLogGrid(model, {
        width: size.width / em,
        height: hasAutoHeight ? Number.POSITIVE_INFINITY : size.height / em,
        density,
        maxColumns,
        isPhone,
        prefersSlots: props.prefersSlots,
      });

  const narrowCount = layout.emptyWidth === undefined ? 0 : EMPTY_COLUMNS;
  const boundary = model.forgottenCount ?? 0;
  // The column that stands for all forgotten slots. A slide decides for itself what is in view.
  const merged = density === 'compact' ? Math.max(0, boundary - 1) : 0;
  // An empty column after the last can always be reached, if need be by scrolling.
  const hasSpareColumn = model.isOpenEnded && actions && narrowCount === 0;
  const filled = narrowCount === 0 ? merged + layout.visibleColumns : layout.visibleColumns;
  const end = model.isOpenEnded ? Math.max(model.columnCount, filled) : model.columnCount;
  const total = Math.max(end, model.columnCount + (hasSpareColumn ? 1 : 0));
  const visible = Math.min(total, layout.visibleColumns);
  const kept =
    density === 'compact'
      ? getKeptColumns(model, props.keptColumns ?? [])
      : (props.keptColumns ?? []);
  const view = useColumnWindow({
    total,
    end,
    visible,
    focus: props.focusColumn ?? null,
    kept,
    reveal: props.revealColumn ?? null,
  });
  const { start } = view;
  const narrowShown = start + visible === total ? narrowCount : 0;
  const slotCount = total + narrowCount;
  // The boundary of a long log takes the first place, unless that is needed or the user has scrolled.
  const showsBoundary =
    rows && actions && visible > 2 && boundary < start && view.isFollowing && !kept.includes(start);
  const first = showsBoundary
    ? { ...model.getColumn(boundary), hiddenAfter: start - boundary }
    : { ...getFirstColumn(model, start), hiddenBefore: Math.max(0, start - boundary) };
  const hiddenAtEnd = Math.max(0, model.columnCount - Math.max(boundary, start + visible));
  const columns = Array.from({ length: visible + narrowShown }, (_, i) => {
    const column = i === 0 ? first : model.getColumn(start + i);
    return i === visible - 1 && hiddenAtEnd > 0 ? { ...column, hiddenAfter: hiddenAtEnd } : column;
  });
  const rowCount = model.rows.length + (model.chosenHeading ? 2 : 1);
  const fieldCount = layout.fields.length;
  const chosenRow = model.chosenHeading ? 1 : null;
  const focus = useGridFocus(
    { rowCount, slotCount, fieldCount, start, visible: columns.length, chosenRow },
    view.show,
  );
  const columnKeys = useRecycledKeys(
    columns.map(({ slot }) => slot),
    focus.grid,
  );

  const scale = createSlotScale(layout, start, narrowShown);
  const getCellProps = actions ? focus.getCellProps : getStaticCellProps;
  const context: RowContext = {
    model,
    columns,
    // A slide has no spare column, so its boundary may follow the last one.
    boundaryColumns:
      density === 'presentation' ? [...columns, model.getColumn(start + visible)] : columns,
    columnKeys,
    start,
    scale,
    fields: placeFields(model, layout, slotCount + 1, getCellProps, actions !== undefined),
    layout,
    overlays: props,
    getCellProps,
  };
  const top = rows && (rows.scale(model.rows[0]?.id ?? 0) ?? 0) - layout.headHeight;
  const showsAllUsed = start <= boundary && hiddenAtEnd === 0 && !layout.overflows;
  // Without cells that take focus, the keyboard needs another way to scroll.
  const isScrollStop = !actions && (layout.overflows || density === 'compact');
  return (
    <div
      ref={box}
      className="log"
      translate="no"
      data-density={density}
      data-auto-height={hasAutoHeight || undefined}
      data-single-line={layout.isSingleLine || undefined}
      data-overflows={layout.overflows || undefined}
      data-shared={rows ? true : undefined}
      data-row-cards={layout.hasFieldsBelow || undefined}
      style={rows && { fontSize: rows.fontSize }}
    >
      <i className="log-probe" ref={probe} />
      {props.showsTitle && top !== undefined && top >= TITLE_HEIGHT && (
        <b className="log-title" aria-hidden="true">
          Log
        </b>
      )}
      <div
        ref={view.scroller}
        className="log-scroller"
        data-shows-all={showsAllUsed || undefined}
        {...(isScrollStop && { role: 'group', 'aria-label': 'Scrollable log', tabIndex: 0 })}
        onScroll={density === 'compact' ? view.onScroll : undefined}
      >
        <div className="log-sheet" style={getSheetStyle(layout, scale, narrowShown, top)}>
          <div
            ref={focus.grid}
            className="log-grid"
            {...{
              role: actions ? 'grid' : 'table',
              'aria-label': `Log: server by ${model.slotTerm}`,
              'aria-rowcount': rowCount,
              'aria-colcount': 1 + slotCount + model.fields.length,
            }}
            {...(actions && getGridHandlers(actions, focus))}
          >
            {renderHead(context)}
            {model.rows.map((row, i) => renderServerRow(context, row, i))}
          </div>
          <LogFooter context={context} isClipped={rows !== undefined && density === 'compact'} />
        </div>
        {density === 'compact' && <i style={{ flex: `0 0 ${view.scrollRange}px` }} />}
      </div>
      {view.isScrolledAway && actions && (
        <button type="button" className="button log-newest" onClick={view.follow}>
          Newest
        </button>
      )}
    </div>
  );
});

/** The fields without room come last, and the arrow keys do not reach them. */
function placeFields(
  { fields }: LogGridModel,
  layout: LogLayout,
  firstColumn: number,
  getCellProps: GetCellProps,
  isGrid: boolean,
): readonly PlacedField[] {
  const omitted = fields.filter((field) => !layout.fields.some(({ id }) => id === field.id));
  return [...layout.fields, ...omitted].map((field, i) => ({
    field,
    index: fields.findIndex(({ id }) => id === field.id),
    isShown: !omitted.includes(field),
    getProps: (row, role) =>
      isGrid && omitted.includes(field)
        ? { role: role ?? 'gridcell', 'aria-colindex': firstColumn + i + 1 }
        : getCellProps(row, firstColumn + i, role),
  }));
}

/** @param top of the head, if the rows are shared */
function getSheetStyle(
  layout: LogLayout,
  scale: SlotScale,
  narrowColumns: number,
  top?: number,
): CSSProperties {
  const toEm = (length: number): string => `${length.toFixed(3)}em`;
  const columns = [
    ...(layout.nameWidth > 0 ? [toEm(layout.nameWidth)] : []),
    `repeat(${layout.visibleColumns}, ${scale.cellWidth})`,
    ...Array<string>(narrowColumns).fill(toEm(layout.emptyWidth ?? 0)),
    ...(layout.hasFieldsBelow ? [] : layout.fields.map(({ width }) => toEm(width))),
  ];
  return {
    fontSize: toEm(layout.scale),
    padding: toEm(layout.padding),
    marginTop: top === undefined ? undefined : toEm(top),
    '--log-columns': columns.join(' '),
    '--log-grid-width': toEm(layout.gridWidth),
    '--log-row-height': toEm(layout.rowHeight),
    '--log-cell-height': toEm(layout.cellHeight),
    '--log-footer-height': toEm(layout.footerHeight),
  } as CSSProperties;
}

function getGridHandlers(actions: LogGridActions, focus: ReturnType<typeof useGridFocus>) {
  function select({ target }: MouseEvent | KeyboardEvent): void {
    const logTarget = getLogTargetOfElement(target);
    if (logTarget) actions.onSelect(logTarget);
  }
  return {
    onClick: select,
    onKeyDown(event: KeyboardEvent): void {
      if (event.altKey) return;
      if (event.key === 'Enter') select(event);
      else if (!focus.move(event) && !actions.onKeyDown(getLogTargetOfElement(event.target), event))
        return;
      event.preventDefault();
    },
    onPointerOver: ({ target }: MouseEvent) => actions.onHover(getLogTargetOfElement(target)),
    onPointerLeave: () => actions.onHover(null),
    onFocus(event: FocusEvent<HTMLElement>): void {
      focus.onFocus(event);
      actions.onHover(getLogTargetOfElement(event.target));
    },
    onBlur(): void {
      focus.onBlur();
      actions.onHover(null);
    },
  };
}

/** The server and slot that an event happened on. */
export function getLogTargetOfElement(target: EventTarget): LogTarget | null {
  const element =
    target instanceof Element ? target.closest<HTMLElement>('[data-server],[data-seq]') : null;
  if (!element) return null;
  const { server, seq } = element.dataset;
  return { row: server ? Number(server) : null, slot: seq ? Number(seq) : null };
}
