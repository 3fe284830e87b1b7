import { sort } from 'd3-array';
import { type FocusEvent, type KeyboardEvent, type MouseEvent, memo, type ReactNode } from 'react';
import { BREAKPOINTS } from '../../../ui/breakpoints';
import { isTouch } from '../../../ui/isTouch';
import { useElementSize } from '../../../ui/useElementSize';
import { useMediaQuery } from '../../../ui/useMediaQuery';
import { useRecycledKeys } from '../../../ui/useRecycledKeys';
import type { Pace } from '../../pace';
import { SLIDE_KEY_WIDTH, USUAL_KEY_WIDTH } from '../../panelSizes';
import type { SharedRows } from '../../rowScale';
import { getTextWidth } from '../../textWidth';
import { useDiagramSize } from '../../useDiagramSize';
import { fitMinSum, withSumNote } from '../layout/fitMinSum';
import { fitNotes, fitNotesOnLine } from '../layout/fitNotes';
import { type LogLayout, layoutLogGrid } from '../layout/layout';
import {
  type LogPanels,
  layoutPanelsAlone,
  layoutPanelsBesideLanes,
  NOTE_LINES_IN_PANEL,
} from '../layout/layoutPanels';
import { type LabelSource, placeLabels } from '../layout/placeLabels';
import { createSlotScale } from '../layout/slotScale';
import { hasSecondHeadRow } from '../sizes';
import type { LogDensity, LogField, LogGridModel, LogTarget } from '../types';
import { EarlierButton } from './EarlierButton';
import type { FieldPlace } from './LogFieldView';
import { LogFooter } from './LogFooter';
import { renderHead } from './LogHead';
import { LogGrounds, LogHeader } from './LogPanelsView';
import { type LogOverlays, type PlacedField, type RowContext, renderServerRow } from './LogRows';
import { getLogStyle, getSheetStyle } from './logStyles';
import { useApplyingMotion } from './useApplyingMotion';
import { type ColumnWindowOptions, useColumnWindow } from './useColumnWindow';
import { type GetCellProps, getStaticCellProps, useGridFocus } from './useGridFocus';
import { useSlidingLog } from './useSlidingLog';
import './logGrid.css';
import './logCells.css';
import './logMarks.css';
import './logFields.css';
import './logPanels.css';

interface LogGridProps extends LogOverlays, ColumnWindowOptions {
  readonly model: LogGridModel;
  readonly density: LogDensity;
  /** Puts the rows where a timeline has its lanes. The timeline then names the servers. */
  readonly rows?: SharedRows | undefined;
  /** Takes the height that it needs, instead of filling its parent. */
  readonly hasAutoHeight?: boolean;
  /** It stands on panels even without a timeline beside it, if it has the height. */
  readonly wantsPanels?: boolean;
  readonly maxColumns?: number;
  /** While a run is watched, what has to move slides. While it is fast, nothing is animated. */
  readonly pace?: Pace;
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
/** What the button Newest takes of the notes' width, in em. */
const BUTTON_ROOM = 6;

/** Each server's state in each slot, with its markers and store. Renders only visible columns. */
export const LogGrid = memo(function LogGrid(props: LogGridProps) {
  const { model, density, hasAutoHeight, maxColumns, actions, rows } = props;
  const [box, size] = useDiagramSize('log', rows);
  const [probe, { width: probeWidth }] = useElementSize<HTMLElement>();
  const em = probeWidth / PROBE_WIDTH || 1;
  const isPhone = useMediaQuery(BREAKPOINTS.phone);
  function layoutPanels(): LogPanels | undefined {
    if (rows)
      return layoutPanelsBesideLanes(
        model,
        { width: size.width / rows.fontSize, density, maxColumns },
        rows,
      );
    if (!props.wantsPanels || isPhone) return undefined;
    return layoutPanelsAlone(model, { width: size.width / em, height: size.height / em });
  }
  const panels = layoutPanels();
  const room =
    panels?.grid ??
    layoutLogGrid(model, {
      width: size.width / em,
      height: hasAutoHeight ? Number.POSITIVE_INFINITY : size.height / em,
      density,
      maxColumns,
      isPhone,
    });

  const view = useColumnWindow(model, room, props, model.isOpenEnded && actions !== undefined);
  const layout = { ...room, cellWidth: view.cellWidth };
  const tracks = view.tracks.map((track) => ({ ...track, column: model.getColumn(track.last) }));
  const hasFixedWidth = panels !== undefined && density === 'compact';
  const scale = createSlotScale(layout, tracks, hasFixedWidth);
  const slotCount = Math.max(view.total, tracks.length > 0 ? scale.end : 0);
  const rowCount = model.rows.length + (model.chosenHeading ? 2 : 1);
  const focus = useGridFocus(
    {
      rowCount,
      slotCount,
      fieldCount: model.fields.filter((field) => getFieldPlace(field, layout) !== 'hidden').length,
      shown: tracks.flatMap(({ first, isFold }) => (isFold ? [] : first)),
      chosenRow: model.chosenHeading ? 1 : null,
    },
    view.show,
  );
  const columnKeys = useRecycledKeys(
    tracks.map(({ first }) => first),
    focus.grid,
  );
  useApplyingMotion(focus.grid, model.rows, props.pace === 'fast');
  const slides = props.pace === 'watched' && props.folds === true;
  useSlidingLog(focus.grid, { tracks, scale, layout }, slides);

  const hasTitle = panels?.titleTop !== undefined;
  const hasEarlierButton = actions !== undefined && scale.start > 0;
  const source = {
    model,
    layout,
    tracks,
    scale,
    labelsEnd: panels && panels.storeMargin > 0 ? panels.logWidth - panels.padding : undefined,
    termPlace: getTermPlace(model, layout, hasTitle, hasEarlierButton),
  };
  const getCellProps = actions ? focus.getCellProps : getStaticCellProps;
  const context: RowContext = {
    ...source,
    labels: placeLabels(source),
    columnKeys,
    fields: placeFields(model, layout, slotCount + 1, getCellProps, actions !== undefined),
    overlays: props,
    getCellProps,
  };
  const showsAllUsed =
    scale.start <= (model.forgottenCount ?? 0) &&
    scale.end >= model.columnCount &&
    !layout.overflows;
  const offersNewest = view.isScrolledAway && (actions !== undefined || props.folds === true);
  // Without cells that take focus, the keyboard needs another way to scroll.
  const isScrollStop = !actions && (layout.overflows || density === 'compact');
  const earlierButton = hasEarlierButton && (
    <EarlierButton source={source} isInTitle={hasTitle} onShow={view.show} />
  );
  const sumForm = model.minSum && panels && fitMinSum(model.minSum, panels);
  const notes = model.minSum && !sumForm ? withSumNote(model.notes, model.minSum) : model.notes;
  function renderFooter(): ReactNode {
    if (rows) {
      const isSlide = density === 'presentation';
      const neededCount = isSlide ? notes.length : 1;
      const keyWidth = isSlide ? SLIDE_KEY_WIDTH : USUAL_KEY_WIDTH;
      return (
        <LogFooter
          notes={notes}
          {...fitNotesOnLine(notes, layout.gridWidth, rows.pictureWidth - keyWidth, neededCount)}
        />
      );
    }
    if (panels)
      return (
        <LogFooter
          notes={notes}
          texts={fitNotes(notes, panels.logWidth - 2 * panels.padding, NOTE_LINES_IN_PANEL)}
        />
      );
    const buttonRoom = offersNewest ? BUTTON_ROOM : 0;
    const lineCount = offersNewest || model.minSum ? model.footerLines : Infinity;
    return (
      <LogFooter
        {...{ notes, buttonRoom }}
        texts={fitNotes(notes, layout.footerWidth - buttonRoom, lineCount)}
      />
    );
  }
  return (
    <div
      ref={box}
      className="log"
      translate="no"
      data-density={density}
      data-auto-height={hasAutoHeight || undefined}
      data-single-line={layout.cellLines === 1 || undefined}
      data-row-labels={layout.hasRowLabels || undefined}
      data-overflows={layout.overflows || undefined}
      data-moving={slides || undefined}
      data-shared={rows ? true : undefined}
      data-row-cards={layout.hasFieldsBelow || undefined}
      data-panels={panels ? true : undefined}
      data-min-in-focus={model.isMinInFocus || undefined}
      data-titled={hasTitle || undefined}
      style={panels && getLogStyle(panels, rows?.fontSize)}
    >
      <i className="log-probe" ref={probe} />
      {panels && panels.padding > 0 && <LogGrounds panels={panels} />}
      {panels && hasTitle && maxColumns !== 0 && (
        <LogHeader {...{ model, panels, sumForm, earlierButton }} />
      )}
      <div
        ref={view.scroller}
        className="log-scroller"
        data-shows-all={showsAllUsed || undefined}
        {...(isScrollStop && { role: 'group', 'aria-label': 'Scrollable log', tabIndex: 0 })}
        onScroll={density === 'compact' ? view.onScroll : undefined}
      >
        <div className="log-sheet" style={getSheetStyle(source, panels)}>
          {!hasTitle && earlierButton}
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
          {renderFolds(source, view.show)}
          {!panels && renderFooter()}
        </div>
        {density === 'compact' && <i style={{ flex: `0 0 ${view.scrollRange}px` }} />}
      </div>
      {panels && renderFooter()}
      {offersNewest && (
        <button type="button" className="button log-newest" onClick={view.follow}>
          Newest
        </button>
      )}
    </div>
  );
});

function getTermPlace(
  model: LogGridModel,
  layout: LogLayout,
  hasTitle: boolean,
  hasEarlierButton: boolean,
): LabelSource['termPlace'] {
  if (hasTitle || model.hasWordHeadings) return 'title';
  if (getTextWidth(model.slotTerm) <= layout.nameWidth) return 'names';
  const fitsColumn =
    !hasEarlierButton && getTextWidth(`★ ${model.slotTerm} 0`) <= layout.cellWidth + layout.gap;
  return fitsColumn || !hasSecondHeadRow(model) ? 'first column' : 'above';
}

/** Each fold is a button across all rows, which scrolls to its first column. */
function renderFolds(
  { model, tracks, scale }: LabelSource,
  show: (column: number) => void,
): ReactNode {
  const folds = tracks.filter(({ isFold }) => isFold);
  if (folds.length === 0) return null;
  return (
    <div className="log-folds">
      {folds.map(({ first, last }) => {
        const count = last - first + 1;
        return (
          <button
            key={first}
            type="button"
            style={scale.getSpan(first, last)}
            aria-label={`Show ${count} more ${model.slotTerm}${count > 1 ? 's' : ''}`}
            onClick={() => show(first)}
          >
            {`+${count}`}
          </button>
        );
      })}
    </div>
  );
}

function getFieldPlace({ id, role }: LogField, layout: LogLayout): FieldPlace {
  if (layout.fields.some((one) => one.id === id)) return layout.hasFieldsBelow ? 'below' : 'column';
  return role === 'progress' || role === 'boundary' ? 'label' : 'hidden';
}

/** The fields without room come last, and the arrow keys do not reach them. */
function placeFields(
  { fields }: LogGridModel,
  layout: LogLayout,
  firstColumn: number,
  getCellProps: GetCellProps,
  isGrid: boolean,
): readonly PlacedField[] {
  const isHidden = (field: LogField): boolean => getFieldPlace(field, layout) === 'hidden';
  return sort(fields, isHidden).map((field, i) => {
    const place = getFieldPlace(field, layout);
    const column = layout.fields.findIndex(({ id }) => id === field.id);
    return {
      field: layout.fields[column] ?? field,
      index: fields.indexOf(field),
      place,
      style: place === 'column' ? { gridColumn: column - layout.fields.length - 1 } : undefined,
      getProps: (row, role) =>
        isGrid && isHidden(field)
          ? { role: role ?? 'gridcell', 'aria-colindex': firstColumn + i + 1 }
          : getCellProps(row, firstColumn + i, role),
    };
  });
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
    onPointerLeave(event: MouseEvent): void {
      // A finger leaves before its click, which must still find the label that it has tapped.
      const isTapping = isTouch(event) && event.currentTarget.matches(':focus-within');
      if (!isTapping) actions.onHover(null);
    },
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
