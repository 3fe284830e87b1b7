import type { ReactNode } from 'react';
import { TextWithValues } from '../../../design-system/TextWithValues.tsx';
import { ValueChip } from '../../../design-system/ValueChip.tsx';
import type { Footer } from '../layout/layoutLog.ts';

/** Renders the notes under the log. Notes that do not fit are included only for screen readers. */
export function LogFooter({ notes, texts, reach }: Footer): ReactNode {
  return (
    <div className="log-footer" data-reach={reach}>
      {notes.map(({ kind, value, text, isEmphasized }, i) => (
        <p
          key={text}
          className={i < texts.length ? undefined : 'visually-hidden'}
          data-note={kind}
          data-emphasized={isEmphasized || undefined}
        >
          {value && <ValueChip {...value} />} <TextWithValues text={texts[i] ?? text} />
        </p>
      ))}
    </div>
  );
}
