import type { ReactNode } from 'react';
import './badges.css';

interface ValueChipProps {
  readonly text: string;
  /** The index of the value's colour, or null for a no-op. */
  readonly styleIndex: number | null;
}

/** A proposed value shown as a coloured chip, which looks the same in every diagram. */
export function ValueChip({ text, styleIndex }: ValueChipProps): ReactNode {
  return (
    <span className="value-chip" data-look={styleIndex ?? 'none'} translate="no">
      {text}
    </span>
  );
}

interface ValueMentionProps extends ValueChipProps {
  /** The punctuation that follows the value. It is kept on the same line as the chip. */
  readonly punctuation?: string;
}

/** Shows a value as a coloured chip inside a sentence. */
export function ValueMention({ text, styleIndex, punctuation }: ValueMentionProps): ReactNode {
  return (
    <span className="value-mention">
      <var className="value-chip" data-look={styleIndex ?? 'none'} translate="no">
        {text}
      </var>
      {punctuation}
    </span>
  );
}
