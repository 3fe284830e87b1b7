import type { ReactNode } from 'react';
import { getReasonProps, STAR_REASON } from '../../reasonProps';
import { ValueChip } from '../../ValueChip';
import { getTextWidth } from '../textWidth';
import { getRowProps, named, type RowContext } from './LogRows';
import { GAP, hasSecondHeadRow } from './layout';
import type { LogChosen } from './model';

/** The slot numbers and field headings, each slot's acceptors, and the chosen values. */
export function renderHead(context: RowContext): ReactNode {
  const { model } = context;
  return (
    <div className="log-head">
      {renderHeadings(context)}
      {model.membersHeading && renderMembers(context)}
      {hasSecondHeadRow(model) && renderChosenRow(context)}
    </div>
  );
}

function renderHeadings(context: RowContext): ReactNode {
  const { model, columns, columnKeys, start, layout, fields, getCellProps } = context;
  const termIndex = findTermIndex(context);
  return (
    <div className="log-row" {...getRowProps(0)}>
      <div
        className="log-row-heading"
        {...named(model.slotTerm)}
        {...getCellProps(0, 0, 'columnheader')}
      >
        <span className="visually-hidden">{model.slotTerm}</span>
      </div>
      {columns.map((column, i) => (
        <div
          key={columnKeys[i]}
          className="log-column"
          title={column.isChange ? column.accessibleName : undefined}
          data-seq={column.slot}
          data-focus={column.isFocused || undefined}
          data-change={column.isChange || undefined}
          data-lit={column.highlight}
          {...named(column.accessibleName, column.isSelected)}
          {...getCellProps(0, start + i + 1, 'columnheader')}
        >
          {renderHiddenCount(column.hiddenBefore, 'before')}
          {i === termIndex &&
            !model.hasWordHeadings &&
            !column.hiddenBefore &&
            !column.hiddenAfter && (
              <span className="log-term">{`${model.slotTerm}${column.heading ? 's' : ''} `}</span>
            )}
          {column.heading ?? column.slot}
          {renderHiddenCount(column.hiddenAfter, 'after')}
        </div>
      ))}
      {fields.map(({ field, isShown, getProps }) => (
        <div
          key={field.id}
          className={isShown && !layout.hasFieldsBelow ? 'log-heading' : 'visually-hidden'}
          {...getReasonProps(field.description)}
          data-field-heading={field.id}
          data-reserved={field.isReserved || undefined}
          {...named(field.accessibleName)}
          {...getProps(0, 'columnheader')}
        >
          {field.heading}
        </div>
      ))}
    </div>
  );
}

/** The first column says what the numbers are. If "instances 0–4" would be cut off, the second does. */
function findTermIndex({ model, columns, layout }: RowContext): number {
  const range = columns[0]?.heading;
  const isTooWide = range && getTextWidth(`${model.slotTerm}s ${range}`) > layout.cellWidth + GAP;
  return isTooWide ? 1 : 0;
}

/** Says at the edge of a column how many slots in use are out of view there. */
function renderHiddenCount(count: number | undefined, side: 'before' | 'after'): ReactNode {
  if (!count) return null;
  return (
    <span className="log-hidden-count" data-side={side} title={`${count} more in use, out of view`}>
      {`+${count}`}
    </span>
  );
}

/** One label for each stretch of slots with the same acceptors. The column headers say the same. */
function renderMembers({ model, columns, layout }: RowContext): ReactNode {
  const starts = columns.flatMap(({ members }, i) =>
    members === columns[i - 1]?.members ? [] : i,
  );
  // Bare names leave the heading no room, so it goes into the first band.
  const hasHeading = layout.nameWidth <= 0 || !model.hasBareNames;
  return (
    <div className="log-row log-members" aria-hidden="true">
      <div className="log-row-heading">{hasHeading && model.membersHeading}</div>
      {starts.map((first, i) => {
        const span = (starts[i + 1] ?? columns.length) - first;
        const members = columns[first]?.members;
        const named = `${model.membersHeading} ${members}`;
        const isNamed =
          !hasHeading && first === 0 && getTextWidth(named) <= span * layout.cellWidth;
        return (
          <b key={first} style={{ gridColumn: `span ${span}` }}>
            {isNamed ? named : members}
          </b>
        );
      })}
    </div>
  );
}

function renderChosenRow(context: RowContext): ReactNode {
  const { model, columns, columnKeys, start, layout, getCellProps } = context;
  const { chosenHeading } = model;
  const subheadings = (layout.hasFieldsBelow ? [] : layout.fields).map((field, i) => (
    <div
      key={field.id}
      className="log-subheadings"
      style={{ gridColumn: i - layout.fields.length - 1 }}
      data-reserved={field.isReserved || undefined}
      aria-hidden="true"
    >
      {field.subheadings?.map((text) => (
        <span key={text}>{text}</span>
      ))}
    </div>
  ));
  if (chosenHeading === null) return <div className="log-row">{subheadings}</div>;
  return (
    <div className="log-row log-chosen" {...getRowProps(1)}>
      <div
        className="log-row-heading"
        {...getReasonProps(STAR_REASON)}
        {...named(chosenHeading)}
        {...getCellProps(1, 0, 'rowheader')}
      >
        {model.hasBareNames ? (
          <span className="visually-hidden">{chosenHeading}</span>
        ) : (
          chosenHeading
        )}
      </div>
      {columns.map(({ slot, chosen }, i) => (
        <div
          key={columnKeys[i]}
          className="log-content"
          {...getReasonProps(
            chosen?.values.length === 1 && !chosen.isHidden ? STAR_REASON : undefined,
          )}
          data-seq={slot}
          data-violation={(chosen && chosen.values.length > 1) || undefined}
          data-lit={chosen?.highlight}
          {...named(chosen?.accessibleName ?? '')}
          {...getCellProps(1, start + i + 1)}
        >
          {chosen && renderChosen(chosen)}
        </div>
      ))}
      {subheadings}
    </div>
  );
}

function renderChosen({ values, isHidden }: LogChosen): ReactNode {
  if (isHidden) return <span className="log-unknown">?</span>;
  if (values.length === 0) return null;
  return (
    <>
      <span>{values.length > 1 ? '⚠' : '★'}</span>
      {values.map((value, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: values are only ever appended
        <ValueChip key={i} {...value} />
      ))}
    </>
  );
}
