import type { ReactNode } from 'react';
import type { SelectionTarget } from '#engine/snapshot/selectionTarget';
import { useSessionPart } from '../../../hooks/useSession.ts';

/** A link that highlights its target in all views on hover, and selects the target on click. */
export function SelectionLink({
  target,
  children,
}: {
  target: SelectionTarget;
  children: ReactNode;
}) {
  const select = useSessionPart('select');
  const hover = useSessionPart('hover');
  return (
    <button
      type="button"
      className="link"
      onClick={() => select(target)}
      onPointerEnter={() => hover(target)}
      onPointerLeave={() => hover(null)}
      onFocus={() => hover(target)}
      onBlur={() => hover(null)}
    >
      {children}
    </button>
  );
}
