import type { ReactNode } from 'react';
import { ValueChip } from '../../../ui/ValueChip';
import { fitNotes } from '../layout/fitNotes';
import type { RowContext } from './LogRows';

interface LogFooterProps {
  readonly context: RowContext;
  /** The footer cannot grow, so the notes without room are there only for screen readers. */
  readonly isClipped: boolean;
  /** The button Newest stands at its end. */
  readonly hasButton: boolean;
}

/** In em. */
const BUTTON_ROOM = 6;

/** The notes under the log. */
export function LogFooter({ context, isClipped, hasButton }: LogFooterProps): ReactNode {
  const { notes, footerLines } = context.model;
  const width = context.layout.footerWidth - (hasButton ? BUTTON_ROOM : 0);
  const texts = fitNotes(notes, width, isClipped || hasButton ? footerLines : Infinity);
  return (
    <div
      className="log-footer"
      style={hasButton ? { paddingRight: `${BUTTON_ROOM}em` } : undefined}
    >
      {notes.map(({ kind, value, text, isEmphasized }, i) => (
        <p
          key={text}
          className={i < texts.length ? undefined : 'visually-hidden'}
          data-note={kind}
          data-emphasized={isEmphasized || undefined}
        >
          {value && <ValueChip {...value} />} {texts[i] ?? text}
        </p>
      ))}
    </div>
  );
}
