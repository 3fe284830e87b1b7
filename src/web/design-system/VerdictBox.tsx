import { Check, Lightbulb, X } from 'lucide-react';
import type { ReactNode } from 'react';
import './verdictBox.css';

const ICONS = { right: Check, wrong: X, shown: Lightbulb };

/**
 * The kind of feedback on an answer. `shown` means that the solution was revealed, so the answer is
 * neither right nor wrong.
 */
export type VerdictKind = keyof typeof ICONS;

interface VerdictBoxProps {
  readonly kind: VerdictKind;
  /** The verdict on the answer, followed by its explanation. */
  readonly children: ReactNode;
}

export function VerdictBox({ kind, children }: VerdictBoxProps): ReactNode {
  const Icon = ICONS[kind];
  return (
    <div className="verdict-box" data-kind={kind} data-announce>
      <Icon aria-hidden="true" />
      <div>{children}</div>
    </div>
  );
}
