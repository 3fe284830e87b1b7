import { ChevronDown } from 'lucide-react';
import type { ReactElement, ReactNode } from 'react';

interface FoldedEntryProps {
  readonly title: string;
  readonly children: ReactNode;
}

/** One line of a list, which a click opens. */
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
