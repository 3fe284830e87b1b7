import { type ReactElement, useState } from 'react';
import './controlsToggle.css';

/** Shows and hides the less common controls. Only a phone has this button, upright or sideways. */
export function ControlsToggle({ startsFolded }: { readonly startsFolded: boolean }): ReactElement {
  const [isFolded, setFolded] = useState(startsFolded);
  return (
    <button
      type="button"
      className="button button-plain controls-toggle"
      title="Show or hide the less common controls"
      aria-expanded={!isFolded}
      onClick={() => setFolded(!isFolded)}
    >
      Controls
    </button>
  );
}
