import type { ReactNode } from 'react';
import './badges.css';

interface ValueChipProps {
  readonly text: string;
  /** Selects the value's colour; null for the no-op's. */
  readonly styleIndex: number | null;
}

/** A proposed value, as it looks in every diagram and caption. */
export function ValueChip({ text, styleIndex }: ValueChipProps): ReactNode {
  return (
    <span className="value-chip" data-look={styleIndex ?? 'none'}>
      {text}
    </span>
  );
}
