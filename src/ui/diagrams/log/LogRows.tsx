import { Crown } from 'lucide-react';
import type { ReactNode } from 'react';
import { memoByValue } from '../../memoByValue';
import { fitCell, fitEntries } from './fitText';
import { LogCellView } from './LogCellView';
import type { LogLayout } from './layout';
import type { LogColumn, LogField, LogFieldValue, LogGridModel, LogRow } from './model';
import { renderRowMarks } from './rowMarks';
import type { SlotScale } from './slotScale';
import type { CellRole, GetCellProps, GridCellProps } from './useGridFocus';

/** What is laid over a cell, a server's name or a field, such as a button. */
export interface LogOverlays {
  renderCellOverlay?(row: number, slot: number): ReactNode;
  renderNameOverlay?(row: number): ReactNode;
  renderFieldOverlay?(row: number, field: number): ReactNode;
}

export interface PlacedField {
  readonly field: LogField;
  /** Among the model's fields. */
  readonly index: number;
  /** A field without room is there only for screen readers. */
  readonly isShown: boolean;
  getProps(row: number, role?: CellRole): GridCellProps;
}

/** What all rows share. */
export interface RowContext {
  readonly model: LogGridModel;
  /** The visible columns, and the index of the first. */
  readonly columns: readonly LogColumn[];
  readonly start: number;
  /** Those, and any further one that the boundary may precede. */
  readonly boundaryColumns: readonly LogColumn[];
  readonly scale: SlotScale;
  /** The React key of each visible column. */
  readonly columnKeys: readonly number[];
  readonly fields: readonly PlacedField[];
  readonly layout: LogLayout;
  readonly getCellProps: GetCellProps;
  readonly overlays: LogOverlays;
}

export const named = (name: string, isSelected?: boolean) => ({
  'aria-label': name,
  'aria-selected': isSelected,
});

export const getRowProps = (index: number) => ({ role: 'row', 'aria-rowindex': index + 1 });

export function renderServerRow(context: RowContext, row: LogRow, index: number): ReactNode {
  const { model, columns, columnKeys, start, layout, getCellProps, overlays } = context;
  const gridRow = index + (model.chosenHeading ? 2 : 1);
  const fields = context.fields.map(({ field, index: i, isShown, getProps }) => (
    <FieldCell
      key={field.id}
      id={field.id}
      place={!isShown ? 'hidden' : layout.hasFieldsBelow ? 'below' : 'column'}
      isReserved={field.isReserved}
      heading={field.shortHeading}
      subheadings={field.subheadings}
      name={row.values[i]?.accessibleName ?? `${row.name} has no ${field.accessibleName}`}
      value={isShown ? fitValue(row.values[i] ?? null, field, layout) : (row.values[i] ?? null)}
      row={row.id}
      gridProps={getProps(gridRow)}
    >
      {overlays.renderFieldOverlay?.(row.id, i)}
    </FieldCell>
  ));
  return (
    <div
      key={row.id}
      className="log-row log-server"
      data-cut-off={row.isCutOff || undefined}
      data-down={row.isDown || undefined}
      {...getRowProps(gridRow)}
    >
      <div
        className={layout.nameWidth > 0 ? 'log-name' : 'log-hidden-name'}
        title={row.accessibleName}
        data-server={row.id}
        data-lit={row.highlight}
        {...named(row.accessibleName, row.isSelected)}
        {...getCellProps(gridRow, 0, 'rowheader')}
      >
        <b>
          {row.name}
          {row.isLeader && <Crown aria-hidden />}
        </b>
        {row.detail && <span>{row.detail}</span>}
        {layout.nameWidth > 0 && overlays.renderNameOverlay?.(row.id)}
      </div>
      {columns.map(({ slot, cells: { [index]: cell } }, i) => {
        if (!cell) return null;
        return (
          <LogCellView
            key={columnKeys[i]}
            cell={fitCell(cell, layout)}
            row={row.id}
            slot={slot}
            gridProps={getCellProps(gridRow, start + i + 1)}
          >
            {overlays.renderCellOverlay?.(row.id, slot)}
          </LogCellView>
        );
      })}
      {layout.hasFieldsBelow ? <div className="log-fields">{fields}</div> : fields}
      {renderRowMarks(context, index)}
    </div>
  );
}

function fitValue(value: LogFieldValue | null, field: LogField, layout: LogLayout) {
  if (!value || field.subheadings) return value;
  const width = layout.hasFieldsBelow ? Infinity : field.width;
  const entries = fitEntries(value.entries, width, layout.isSingleLine ? 1 : 2);
  return { ...value, entries };
}

interface FieldCellProps {
  readonly id: string;
  readonly place: 'column' | 'below' | 'hidden';
  readonly isReserved: boolean | undefined;
  readonly heading: string;
  readonly subheadings: LogField['subheadings'];
  readonly name: string;
  readonly value: LogFieldValue | null;
  readonly row: number;
  readonly gridProps: GridCellProps;
  readonly children: ReactNode;
}

const FieldCell = memoByValue(function FieldCell(props: FieldCellProps) {
  const { id, place, heading, subheadings, name, value, row, gridProps, children } = props;
  const hasSubcolumns = subheadings && subheadings.length > 1;
  return (
    <div
      className={place === 'hidden' ? 'visually-hidden' : 'log-field'}
      title={name}
      data-server={row}
      data-field={id}
      data-reserved={props.isReserved || undefined}
      data-subcolumns={(hasSubcolumns && place === 'column') || undefined}
      data-lit={value?.highlight}
      {...named(name)}
      {...gridProps}
    >
      {value && place === 'below' && <span>{heading}</span>}
      {value?.entries.length === 0 && <span>empty</span>}
      {value?.entries.map(({ text, isEmphasized, isLit }, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: entries are plain text and may repeat
        <b key={i} data-emphasized={isEmphasized || undefined} data-lit={isLit || undefined}>
          {hasSubcolumns && place === 'below' ? `${subheadings[i]}: ${text}` : text}
        </b>
      ))}
      {children}
    </div>
  );
});
