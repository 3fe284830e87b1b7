import { PanelRight } from 'lucide-react';
import type { ReactElement } from 'react';
import { useCommand } from '../../../hooks/useCommand.ts';
import { useHasDetails, useSession, useSessionPart } from '../../../hooks/useSession.ts';
import { showDetailsTab, showPlainSandbox } from '../../../services/layout.ts';

/**
 * The *Details* button, which opens or closes the side panel. The panel opens on the tab that was
 * used last, or on *Safety* if there has been a violation.
 */
export function DetailsToggle({ hasIcon = false }: { readonly hasIcon?: boolean }): ReactElement {
  const layout = useSessionPart('layout');
  const close = useCommand('close-details');
  const isOpen = useHasDetails();
  const isViolated = useSession(({ snapshot }) => snapshot.violations.length > 0);

  function toggle(): void {
    if (isOpen) close.perform();
    else {
      showPlainSandbox(layout);
      showDetailsTab(layout, isViolated ? 'safety' : layout.getState().details.tab);
    }
  }

  return (
    <button
      type="button"
      className="button button-plain details-toggle"
      aria-expanded={isOpen}
      title="Inspector, events, safety checks, bugs, Explore and the list of scenarios"
      onClick={toggle}
    >
      {hasIcon && <PanelRight size={16} aria-hidden="true" />}
      Details
    </button>
  );
}
