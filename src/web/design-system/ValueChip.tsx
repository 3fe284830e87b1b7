import type { ReactNode } from 'react';
import './badges.css';

interface ValueChipProps {
  readonly text: string;
  /** Selects the value's colour; null for the no-op's. */
  readonly styleIndex: number | null;
}

/** A proposed value, as it looks in every diagram. */
export function ValueChip({ text, styleIndex }: ValueChipProps): ReactNode {
  return (
    <span className="value-chip" data-look={styleIndex ?? 'none'} translate="no">
      {text}
    </span>
  );
}

interface ValueMentionProps extends ValueChipProps {
  /** What follows the value, and must stay on its line. */
  readonly punctuation?: string;
}

/** A value's chip within a sentence. */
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
