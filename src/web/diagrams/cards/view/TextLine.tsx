import type { ReactNode } from 'react';
import { ValueChip } from '../../../design-system/ValueChip.tsx';
import type { Line } from '../types.ts';

/** The parts of a line of text, for a parent that has the class `cards-line`. */
export function TextLine({ line }: { readonly line: Line }): ReactNode {
  return line.map(({ text, kind, isBad, isAtEnd, styleIndex = null }, index) => {
    const key = `${index} ${kind}`;
    // The space takes no room, but keeps the words apart for a screen reader.
    const word = `${text} `;
    if (kind === 'value') return <ValueChip key={key} text={word} styleIndex={styleIndex} />;
    return (
      <span key={key} data-kind={kind} data-bad={isBad || undefined} data-end={isAtEnd}>
        {word}
      </span>
    );
  });
}
