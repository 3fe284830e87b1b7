import { MessageIcon } from '../../ui/MessageIcon';
import type { BasicCardLabels } from './cardLabels';

const MARK = { preparing: 'promise', accepting: 'accepted', outvoted: 'reject' } as const;

/** Shows a proposer's phase as the icon of the reply it is waiting for. */
export function PhaseIcon({ phase }: { phase: NonNullable<BasicCardLabels['phase']> }) {
  return (
    <svg className="phase-mark" viewBox="-8 -8 16 16" aria-hidden>
      <MessageIcon sign={MARK[phase]} />
    </svg>
  );
}
