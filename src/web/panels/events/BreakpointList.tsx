import { X } from 'lucide-react';
import { formatBreakpoint } from '#engine/session/state/breakpoints';
import { useSession, useSessionPart } from '../../hooks/useSession';
import { usePhraseFormatter, useProtocolTerms } from '../../hooks/useVocabulary';

/** A chip for each breakpoint. Clicking a chip removes the breakpoint. */
export function BreakpointList() {
  const { removeBreakpoint } = useSessionPart('playback');
  const breakpoints = useSession((state) => state.breakpoints);
  const terms = useProtocolTerms();
  const text = usePhraseFormatter();
  if (breakpoints.length === 0) return null;
  return (
    <ul className="breakpoints" aria-label="Breakpoints">
      {breakpoints.map((breakpoint) => {
        const name = text(formatBreakpoint(breakpoint, terms));
        return (
          <li key={name}>
            <button
              type="button"
              className="button breakpoint"
              aria-label={`Remove breakpoint: ${name}`}
              title="The run stops at this breakpoint. Click to remove it."
              onClick={() => removeBreakpoint(breakpoint)}
            >
              {name} <X size={12} aria-hidden="true" />
            </button>
          </li>
        );
      })}
    </ul>
  );
}
