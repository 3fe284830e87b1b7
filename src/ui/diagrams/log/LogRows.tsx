import { Crown } from 'lucide-react';
import type { CSSProperties, ReactNode } from 'react';
import { memoByValue } from '../../memoByValue';
import { ValueChip } from '../../ValueChip';
import { LogBand } from './LogBand';
import { LogCellView } from './LogCellView';
import { CHARACTER_WIDTH, countBands, hasFields, type LogLayout } from './layout';
import type { LogCell, LogColumn, LogField, LogFieldValue, LogGridModel, LogRow } from './model';
import { findBoundary, renderRowMarks } from './rowMarks';
import type { SlotScale } from './slotScale';
import type { GetCellProps, GridCellProps } from './useGridFocus';

/** What all rows share. */
export interface RowContext {
  readonly model: LogGridModel;
  /** The visible columns, and the index of the first. */
  readonly columns: readonly LogColumn[];
  readonly start: number;
  readonly boundaryColumns: readonly LogColumn[];
  /** From this one on, the visible columns only keep room for later slots. */
  readonly firstReserved: number;
  readonly scale: SlotScale;
  /** The React key of each visible column. */
  readonly columnKeys: readonly number[];
  /** The grid column of the first field. */
  readonly firstField: number;
  readonly hasFieldsBelow: boolean;
  readonly layout: LogLayout;
  readonly getCellProps: GetCellProps;
  readonly renderNameOverlay: ((row: number) => ReactNode) | undefined;
  readonly renderBandOverlay: ((row: number, field: number) => ReactNode) | undefined;
}

const named = (name: string, isSelected?: boolean) => ({
  'aria-label': name,
  'aria-selected': isSelected,
});

const getRowProps = (index: number) => ({ role: 'row', 'aria-rowindex': index + 1 });

/** The slot numbers and field headings, above the chosen values. */
export function renderHeadRows(context: RowContext): ReactNode {
  const { model, columns, columnKeys, start, scale, firstField, getCellProps } = context;
  const boundary = findBoundary(columns, 0);
  return (
    <>
      <div className="log-row" {...getRowProps(0)}>
        <div className="log-heading" {...getCellProps(0, 0, 'columnheader')}>
          {model.slotTerm}
        </div>
        {columns.map((column, i) => (
          <div
            key={columnKeys[i]}
            className="log-column"
            title={column.isChange ? column.accessibleName : undefined}
            data-seq={column.slot}
            data-focus={column.isFocused || undefined}
            data-reserved={i >= context.firstReserved || undefined}
            data-change={column.isChange || undefined}
            data-lit={column.highlight}
            {...named(column.accessibleName, column.isSelected)}
            {...getCellProps(0, start + i + 1, 'columnheader')}
          >
            {column.slot}
          </div>
        ))}
        {model.fields.map((field, i) => (
          <div
            key={field.id}
            className={
              context.hasFieldsBelow || field.kind === 'band' ? 'visually-hidden' : 'log-heading'
            }
            title={field.description}
            data-kind={field.kind}
            data-reserved={field.isReserved || undefined}
            {...named(field.accessibleName)}
            {...getCellProps(0, firstField + i, 'columnheader')}
          >
            {field.heading}
          </div>
        ))}
        {model.footerLines === 0 && model.boundaryLabel && boundary >= 0 && (
          <b
            className="log-boundary-heading"
            style={{ left: scale.getEdge(start + boundary) }}
            aria-hidden="true"
          >
            {model.boundaryLabel}
          </b>
        )}
      </div>
      {model.membersHeading && renderMembersRow(context)}
      {model.chosenHeading && (
        <div className="log-row log-chosen" {...getRowProps(1)}>
          <div
            title="Accepted by a majority in one ballot. No server sees this directly."
            {...named(model.chosenHeading)}
            {...getCellProps(1, 0, 'rowheader')}
          >
            ★ {model.chosenHeading}
          </div>
          {columns.map(({ slot, chosen }, i) => (
            <div
              key={columnKeys[i]}
              className="log-content"
              title={chosen?.accessibleName}
              data-seq={slot}
              data-violation={(chosen && chosen.values.length > 1) || undefined}
              data-lit={chosen?.highlight}
              {...named(chosen?.accessibleName ?? '')}
              {...getCellProps(1, start + i + 1)}
            >
              {chosen && chosen.values.length > 1 && <span>⚠</span>}
              {chosen?.values.map((value, j) => (
                // biome-ignore lint/suspicious/noArrayIndexKey: values are only ever appended
                <ValueChip key={j} {...value} />
              ))}
            </div>
          ))}
        </div>
      )}
    </>
  );
}

/** One label for each stretch of slots with the same acceptors. The column headers say the same. */
function renderMembersRow({ model, columns }: RowContext): ReactNode {
  const starts = columns.flatMap(({ members }, i) =>
    members === columns[i - 1]?.members ? [] : i,
  );
  return (
    <div className="log-row log-members" aria-hidden="true">
      <div className="log-heading">{model.membersHeading}</div>
      {starts.map((first, i) => (
        <b key={first} style={{ gridColumn: `span ${(starts[i + 1] ?? columns.length) - first}` }}>
          {columns[first]?.members}
        </b>
      ))}
    </div>
  );
}

export function renderServerRow(
  {
    model,
    columns,
    columnKeys,
    start,
    scale,
    firstField,
    hasFieldsBelow,
    boundaryColumns,
    firstReserved,
    layout,
    getCellProps,
    renderNameOverlay,
    renderBandOverlay,
  }: RowContext,
  row: LogRow,
  index: number,
  renderCellOverlay?: (row: number, slot: number) => ReactNode,
) {
  const gridRow = index + (model.chosenHeading ? 2 : 1);
  const getFieldProps = ({ id, accessibleName }: LogField, i: number) => ({
    id,
    name: row.values[i]?.accessibleName ?? `${row.name} has no ${accessibleName}`,
    value: row.values[i] ?? null,
    row: row.id,
    gridProps: getCellProps(gridRow, firstField + i),
  });
  const fields = model.fields.flatMap((field, i) =>
    field.kind === 'band' ? (
      []
    ) : (
      <FieldCell
        key={field.id}
        kind={field.kind}
        isReserved={field.isReserved}
        heading={hasFieldsBelow ? field.shortHeading : null}
        {...getFieldProps(field, i)}
      />
    ),
  );
  const bands = model.fields.map(
    (field, i) =>
      field.kind === 'band' && (
        <LogBand
          key={field.id}
          line={countBands({ values: row.values.slice(0, i) })}
          scale={scale}
          visible={[start, start + columns.length - 1]}
          {...getFieldProps(field, i)}
        >
          {renderBandOverlay?.(row.id, i)}
        </LogBand>
      ),
  );
  return (
    <div
      key={row.id}
      className="log-row log-server"
      style={{ '--log-bands': countBands(row) } as CSSProperties}
      data-cut-off={row.isCutOff || undefined}
      data-down={row.isDown || undefined}
      {...getRowProps(gridRow)}
    >
      <div
        className="log-name"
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
        {renderNameOverlay?.(row.id)}
      </div>
      {columns.map(({ slot, cells: { [index]: cell } }, i) => {
        if (!cell) return null;
        return (
          <LogCellView
            key={columnKeys[i]}
            cell={fitVote(cell, layout)}
            isReserved={i >= firstReserved}
            row={row.id}
            slot={slot}
            gridProps={getCellProps(gridRow, start + i + 1)}
          >
            {renderCellOverlay?.(row.id, slot)}
          </LogCellView>
        );
      })}
      {hasFieldsBelow && fields.length > 0 ? (
        <div className="log-fields" data-empty={!hasFields(row) || undefined}>
          {fields}
        </div>
      ) : (
        fields
      )}
      {bands}
      {renderRowMarks(columns, boundaryColumns, start, index, scale)}
    </div>
  );
}

/** Fits the ballot of an accepted value, or the remark that its slot is a hole, into the cell. */
function fitVote(cell: LogCell, { ballotPlace, statusWidth }: LogLayout): LogCell {
  if (cell.kind !== 'accepted') return cell;
  const detail = ballotPlace === 'value' ? cell.detail : '';
  if (cell.isHole) {
    const status = `${cell.status}, hole`;
    const fits = (status.length - 1) * CHARACTER_WIDTH <= statusWidth;
    return { ...cell, detail, status: fits ? status : 'hole' };
  }
  const status = ballotPlace === 'status' ? `${cell.status} ${cell.detail}` : cell.status;
  return { ...cell, detail, status };
}

interface FieldCellProps {
  readonly id: string;
  readonly kind: LogField['kind'];
  readonly isReserved: boolean | undefined;
  readonly heading: string | null;
  readonly name: string;
  readonly value: LogFieldValue | null;
  readonly row: number;
  readonly gridProps: GridCellProps;
}

const FieldCell = memoByValue(function FieldCell(props: FieldCellProps) {
  const { id, kind, heading, name, value, row, gridProps } = props;
  return (
    <div
      className="log-field"
      title={name}
      data-server={row}
      data-field={id}
      data-reserved={props.isReserved || undefined}
      data-kind={value ? kind : 'none'}
      data-lit={value?.highlight}
      {...named(name)}
      {...gridProps}
    >
      {value && heading && <span>{heading}</span>}
      {value?.entries.length === 0 && <span>empty</span>}
      {value?.entries.map(({ text, isEmphasized }, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: entries are plain text and may repeat
        <b key={i} data-emphasized={isEmphasized || undefined}>
          {text}
        </b>
      ))}
    </div>
  );
});
