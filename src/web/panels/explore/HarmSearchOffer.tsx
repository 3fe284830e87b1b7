import { Telescope } from 'lucide-react';
import type { ReactElement } from 'react';
import { useExplorer } from './useExplorer';

/** After a broken rule, offers to find out whether it leads to a safety violation. */
export function HarmSearchOffer(): ReactElement {
  const explorer = useExplorer();
  return (
    <div className="explore-run">
      <button type="button" className="button button-primary" onClick={explorer.searchForHarm}>
        <Telescope size={14} aria-hidden="true" /> Search on for the harm
      </button>
      <p>
        A broken rule need not do harm. This search goes past it, and looks for two different
        values, a value that nobody proposed, diverging stores or a wrong result for a client.
      </p>
    </div>
  );
}
