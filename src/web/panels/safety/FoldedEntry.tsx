import { ChevronDown } from 'lucide-react';
import type { ReactElement, ReactNode } from 'react';

interface FoldedEntryProps {
  readonly title: string;
  readonly children: ReactNode;
}

/** A collapsed list entry that shows only its title until the user clicks it. */
export function FoldedEntry({ title, children }: FoldedEntryProps): ReactElement {
  return (
    <details className="safety-entry">
      <summary>
        <span>{title}</span>
        <ChevronDown size={16} aria-hidden="true" />
      </summary>
      {children}
    </details>
  );
}
