import { FlagTriangleRight } from 'lucide-react';
import { useSession } from '../../page/hooks/useSession';
import type { PopupTriggerProps } from '../../ui/lazyPopup';
import './runUntilButton.css';

/** Opens the "Run until" menu and shows the number of breakpoints. */
export function RunUntilButton(props: PopupTriggerProps) {
  const running = useSession((state) => state.goal !== null);
  const breakpointCount = useSession((state) => state.breakpoints.length);
  return (
    <button
      type="button"
      className="button run-until"
      aria-label={breakpointCount > 0 ? `Run until, ${breakpointCount} set` : 'Run until'}
      title="Run until something happens, or set a breakpoint"
      aria-haspopup="menu"
      data-running={running || undefined}
      {...props}
    >
      <FlagTriangleRight size={16} aria-hidden="true" />
      {breakpointCount > 0 && (
        <span className="run-until-count" aria-hidden="true">
          {breakpointCount}
        </span>
      )}
    </button>
  );
}
