import type { ReactNode } from 'react';
import { ValueChip } from '../../ValueChip';
import { fitNotes } from './fitNotes';
import type { RowContext } from './LogRows';

interface LogFooterProps {
  readonly context: RowContext;
  /** The footer cannot grow, so the notes without room are there only for screen readers. */
  readonly isClipped: boolean;
}

/** The notes under the log. */
export function LogFooter({ context, isClipped }: LogFooterProps): ReactNode {
  const { notes, footerLines } = context.model;
  const texts = fitNotes(notes, context.layout.footerWidth, isClipped ? footerLines : Infinity);
  return (
    <div className="log-footer">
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
