import { sum } from 'd3-array';
import type { ReactNode } from 'react';
import { ValueChip } from '../../ValueChip';
import { getTextWidth } from '../textWidth';
import type { RowContext } from './LogRows';
import { GAP, LINE, SPACE } from './layout';
import type { LogNote } from './model';
import { findBoundary } from './rowMarks';

/** A note is lighter than the text that the estimate is for. */
const NOTE_SHARE = 0.97;

interface LogFooterProps {
  readonly context: RowContext;
  /** The footer cannot grow, so the notes without room are there only for screen readers. */
  readonly isClipped: boolean;
}

/** The boundary's label, at the lower end of its line, and the notes. */
export function LogFooter({ context, isClipped }: LogFooterProps): ReactNode {
  const { notes } = context.model;
  const shown = isClipped ? selectNotes(context) : notes;
  const label = placeLabel(context, shown, isClipped);
  return (
    <div className="log-footer">
      {label && (
        <b
          className="log-boundary-label"
          data-own-line={label.hasOwnLine || undefined}
          style={{ paddingInlineStart: `${label.left.toFixed(2)}em` }}
        >
          {label.text}
        </b>
      )}
      {notes.map(({ kind, value, text, isEmphasized }, i) => (
        <p
          key={text}
          className={i < shown.length ? undefined : 'visually-hidden'}
          data-note={kind}
          data-emphasized={isEmphasized || undefined}
        >
          {value && <ValueChip {...value} />} {text}
        </p>
      ))}
    </div>
  );
}

function selectNotes({ model: { notes, footerLines }, layout }: RowContext): readonly LogNote[] {
  const countLines = (some: readonly LogNote[]): number =>
    sum(some, ({ text }) => Math.ceil((NOTE_SHARE * getTextWidth(text)) / layout.footerWidth));
  return notes.filter((_, i) => i === 0 || countLines(notes.slice(0, i + 1)) <= footerLines);
}

/** The label is centred on the line where it can be. It gets shorter, or goes, to let the notes fit. */
function placeLabel(
  { model, boundaryColumns, layout }: RowContext,
  notes: readonly LogNote[],
  isClipped: boolean,
) {
  const { boundaryLabel, boundaryRow, rows } = model;
  const { nameWidth, cellWidth, footerWidth, footerHeight } = layout;
  const column = findBoundary(boundaryColumns, boundaryRow ?? rows.length - 1);
  if (!boundaryLabel || column < 0) return null;
  const edge = nameWidth + GAP / 2 + column * (cellWidth + GAP);
  const notesWidth = sum(notes, ({ text }) => SPACE + getTextWidth(text));
  const hasOwnLine = footerHeight >= LINE * (1 + Math.ceil(notesWidth / footerWidth));
  // In a clipped footer, the notes run on from the label into the next line.
  const runsOn = isClipped && !hasOwnLine;
  const room = hasOwnLine
    ? footerWidth
    : (runsOn ? NOTE_SHARE * model.footerLines : 1) * footerWidth - notesWidth;
  for (const text of runsOn ? [boundaryLabel.brief] : [boundaryLabel.text, boundaryLabel.brief]) {
    const width = getTextWidth(text);
    const left = Math.max(0, Math.min(edge - width / 2, room - width));
    if (width <= room && left + width >= edge - GAP) return { text, left, hasOwnLine };
  }
  return null;
}
