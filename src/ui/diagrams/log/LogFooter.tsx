import { sum } from 'd3-array';
import type { ReactNode } from 'react';
import { ValueChip } from '../../ValueChip';
import { countLines, getTextWidth } from '../textWidth';
import type { RowContext } from './LogRows';

/** A note is lighter than the text that the estimate is for. */
const NOTE_SHARE = 0.97;

interface LogFooterProps {
  readonly context: RowContext;
  /** The footer cannot grow, so the notes without room are there only for screen readers. */
  readonly isClipped: boolean;
}

/** The notes under the log. */
export function LogFooter({ context, isClipped }: LogFooterProps): ReactNode {
  const { notes, footerLines } = context.model;
  const getWidth = (text: string): number => NOTE_SHARE * getTextWidth(text);
  const lineCounts = notes.map(({ text }) =>
    countLines(text.split(' ').map(getWidth), context.layout.footerWidth, getWidth(' ')),
  );
  const hasRoom = (index: number): boolean =>
    !isClipped || sum(lineCounts.slice(0, index + 1)) <= footerLines;
  return (
    <div className="log-footer">
      {notes.map(({ kind, value, text, isEmphasized }, i) => (
        <p
          key={text}
          className={hasRoom(i) ? undefined : 'visually-hidden'}
          data-note={kind}
          data-emphasized={isEmphasized || undefined}
        >
          {value && <ValueChip {...value} />} {text}
        </p>
      ))}
    </div>
  );
}
