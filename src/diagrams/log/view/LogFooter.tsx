import type { ReactNode } from 'react';
import { ValueChip } from '../../../ui/ValueChip';
import type { FittedNotes } from '../layout/fitNotes';
import type { LogNote } from '../types';

interface LogFooterProps extends FittedNotes {
  readonly notes: readonly LogNote[];
  /** Keeps its end free for a button, in em. */
  readonly buttonRoom?: number;
}

/** The notes under the log. Those without room are there only for screen readers. */
export function LogFooter({ notes, texts, reach, buttonRoom }: LogFooterProps): ReactNode {
  return (
    <div
      className="log-footer"
      data-reach={reach}
      style={buttonRoom ? { paddingRight: `${buttonRoom}em` } : undefined}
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
