import {
  type CSSProperties,
  type FocusEvent,
  type KeyboardEvent,
  type MouseEvent,
  memo,
  type ReactNode,
} from 'react';
import { useElementSize } from '../../useElementSize';
import { useRecycledKeys } from '../../useRecycledKeys';
import { type RowContext, renderHeadRows, renderServerRow } from './LogRows';
import { countBands, type LogLayout, layoutLogGrid } from './layout';
import type { LogDensity, LogGridModel, LogTarget } from './model';
import { findBoundary } from './rowMarks';
import { createSlotScale, type SlotScale } from './slotScale';
import { useColumnWindow } from './useColumnWindow';
import { getStaticCellProps, useGridFocus } from './useGridFocus';
import './logGrid.css';

interface LogGridProps {
  readonly model: LogGridModel;
  readonly density: LogDensity;
  /** Takes the height that it needs, instead of filling its parent. */
  readonly hasAutoHeight?: boolean;
  readonly maxColumns?: number;
  /** A column to keep in view. */
  readonly focusColumn?: number | null;
  /** A column to scroll into view once. */
  readonly revealColumn?: number | null;
  /** Without these, the grid is a static table. */
  readonly actions?: LogGridActions;
  renderCellOverlay?(row: number, slot: number): ReactNode;
  renderNameOverlay?(row: number): ReactNode;
  renderBandOverlay?(row: number, field: number): ReactNode;
}

export interface LogGridActions {
  onSelect(target: LogTarget): void;
  onHover(target: LogTarget | null): void;
  /** Called for keys that the grid does not use. Returns whether the key was handled. */
  onKeyDown(target: LogTarget | null, event: KeyboardEvent): boolean;
}

/** The width of `.log-probe` in em. */
const PROBE_WIDTH = 10;

/** Each server's state in each slot, with its markers and store. Renders only visible columns. */
export const LogGrid = memo(function LogGrid(props: LogGridProps) {
  const { model, density, hasAutoHeight, maxColumns, actions, renderCellOverlay } = props;
  const [box, size] = useElementSize<HTMLDivElement>();
  const [probe, { width: probeWidth }] = useElementSize<HTMLElement>();
  const em = probeWidth / PROBE_WIDTH || 1;
  const layout = layoutLogGrid(model, {
    width: size.width / em,
    height: hasAutoHeight ? Number.POSITIVE_INFINITY : size.height / em,
    density,
    maxColumns,
  });

  // One empty column after the last shows where the log continues, if it can be spared.
  const hasSpareColumn = model.isOpenEnded && actions && layout.visibleColumns > 3;
  const used = model.columnCount + (hasSpareColumn ? 1 : 0);
  const total = model.isOpenEnded ? Math.max(used, layout.visibleColumns) : used;
  const visible = Math.min(total, layout.visibleColumns);
  const view = useColumnWindow({
    total,
    visible,
    focus: props.focusColumn ?? null,
    reveal: props.revealColumn ?? null,
  });
  const { start } = view;
  const columns = Array.from({ length: visible }, (_, i) => model.getColumn(start + i));
  const rowCount = model.rows.length + (model.chosenHeading ? 2 : 1);
  const fieldCount = model.fields.length;
  const chosenRow = model.chosenHeading ? 1 : null;
  const focus = useGridFocus(
    { rowCount, slotCount: total, fieldCount, start, visible, chosenRow },
    view.show,
  );
  const columnKeys = useRecycledKeys(
    columns.map(({ slot }) => slot),
    focus.grid,
  );

  const scale = createSlotScale(layout, start);
  const context: RowContext = {
    model,
    columns,
    // A slide has no spare column, so its boundary may follow the last one.
    boundaryColumns:
      density === 'presentation' ? [...columns, model.getColumn(start + visible)] : columns,
    // A band covers the slots that are not in use yet, so they are drawn.
    firstReserved:
      density === 'presentation' && !model.rows.some(countBands)
        ? model.columnCount - start
        : visible,
    columnKeys,
    start,
    scale,
    firstField: total + 1,
    hasFieldsBelow: layout.hasFieldsBelow,
    layout,
    renderNameOverlay: props.renderNameOverlay,
    renderBandOverlay: props.renderBandOverlay,
    getCellProps: actions ? focus.getCellProps : getStaticCellProps,
  };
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
      data-wide={layout.statusWidth > (layout.isSingleLine ? 11 : 18) || undefined}
      data-slim-bands={layout.hasSlimBands || undefined}
    >
      <i className="log-probe" ref={probe} />
      <div
        ref={view.scroller}
        className="log-scroller"
        {...(isScrollStop && { role: 'group', 'aria-label': 'Scrollable log', tabIndex: 0 })}
        onScroll={density === 'compact' ? view.onScroll : undefined}
      >
        <div className="log-sheet" style={getSheetStyle(model, layout, scale)}>
          <div
            ref={focus.grid}
            className="log-grid"
            {...{
              role: actions ? 'grid' : 'table',
              'aria-label': `Log: server by ${model.slotTerm}`,
              'aria-rowcount': rowCount,
              'aria-colcount': 1 + total + fieldCount,
            }}
            {...(actions && getGridHandlers(actions, focus))}
          >
            {renderHeadRows(context)}
            {model.rows.map((row, i) => renderServerRow(context, row, i, renderCellOverlay))}
          </div>
          <Footer context={context} isShort={layout.hasShortFooter} />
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

function getSheetStyle(
  { fields }: LogGridModel,
  layout: LogLayout,
  scale: SlotScale,
): CSSProperties {
  const beside = fields.flatMap(({ kind, width }) =>
    layout.hasFieldsBelow || kind === 'band' ? [] : `${width}em`,
  );
  const slots = `repeat(${layout.visibleColumns}, ${scale.cellWidth})`;
  return {
    fontSize: `${layout.scale.toFixed(3)}em`,
    '--log-columns': [`${layout.nameWidth}em`, slots, ...beside].join(' '),
    '--log-cell-height': `${layout.cellHeight.toFixed(2)}em`,
    '--log-row-margin': `${layout.rowMargin.toFixed(2)}em`,
    '--log-fields-height': `${layout.fieldsHeight.toFixed(2)}em`,
    '--log-footer-height': `${layout.footerHeight.toFixed(2)}em`,
  } as CSSProperties;
}

function getGridHandlers(actions: LogGridActions, focus: ReturnType<typeof useGridFocus>) {
  function select({ target }: MouseEvent | KeyboardEvent): void {
    const logTarget = getTargetAt(target);
    if (logTarget) actions.onSelect(logTarget);
  }
  return {
    onClick: select,
    onKeyDown(event: KeyboardEvent): void {
      if (event.altKey) return;
      if (event.key === 'Enter') select(event);
      else if (!focus.move(event) && !actions.onKeyDown(getTargetAt(event.target), event)) return;
      event.preventDefault();
    },
    onPointerOver: ({ target }: MouseEvent) => actions.onHover(getTargetAt(target)),
    onPointerLeave: () => actions.onHover(null),
    onFocus(event: FocusEvent<HTMLElement>): void {
      focus.onFocus(event);
      actions.onHover(getTargetAt(event.target));
    },
    onBlur(): void {
      focus.onBlur();
      actions.onHover(null);
    },
  };
}

/** The server and slot that an event happened on. */
export function getTargetAt(target: EventTarget): LogTarget | null {
  const element =
    target instanceof Element ? target.closest<HTMLElement>('[data-server],[data-seq]') : null;
  if (!element) return null;
  const { server, seq } = element.dataset;
  return { row: server ? Number(server) : null, slot: seq ? Number(seq) : null };
}

interface FooterProps {
  readonly context: RowContext;
  readonly isShort: boolean;
}

/** The boundary's label, at the lower end of its line, and the notes. */
function Footer({ context: { model, columns, start, scale }, isShort }: FooterProps) {
  const { rows, notes } = model;
  const label =
    model.footerLines === 0 || (isShort && notes.length > 0) ? null : model.boundaryLabel;
  const boundary = findBoundary(columns, model.boundaryRow ?? rows.length - 1);
  return (
    <div className="log-footer">
      {label && boundary >= 0 && (
        <div className="log-boundary-label">
          <i style={{ flexBasis: scale.getEdge(start + boundary) }} />
          <b>{label}</b>
        </div>
      )}
      {notes.map(({ kind, text, isEmphasized }) => (
        <p key={text} data-note={kind} data-emphasized={isEmphasized || undefined}>
          {text}
        </p>
      ))}
    </div>
  );
}
