import type { ReactElement } from 'react';
import { useHasDetails, useSession, useSessionPart } from '../../../page/hooks/useSession';
import { setDetailsOpen, showPanel } from '../../../page/layout';

/** Opens or closes the side panel. After a violation, it opens on Safety. */
export function DetailsToggle(): ReactElement {
  const layout = useSessionPart('layout');
  const select = useSessionPart('select');
  const isOpen = useHasDetails();
  const isViolated = useSession(({ snapshot }) => snapshot.violations.length > 0);

  function toggle(): void {
    setDetailsOpen(layout, !isOpen);
    // The control that ends a selection closes with the panel.
    if (isOpen) select(null);
    else if (isViolated) showPanel(layout, 'Safety');
  }

  return (
    <button
      type="button"
      className="button button-plain details-toggle"
      aria-expanded={isOpen}
      title="Inspector, events, safety checks, bugs, Explore and the list of scenarios"
      onClick={toggle}
    >
      Details
    </button>
  );
}
