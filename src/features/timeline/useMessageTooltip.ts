import { useEffect, useMemo, useState } from 'react';
import { usePageSession } from '../../page/hooks/useSession';
import type { PageSession } from '../../page/pageSession';

/** A message id and a position in the diagram, in pixels. */
export interface TooltipAnchor {
  readonly id: number;
  readonly x: number;
  readonly y: number;
}

export interface TooltipHandlers {
  /**
   * Highlights the message at once and shows the tooltip when the pointer rests. `delayHighlight`
   * delays the highlight too.
   */
  showAfterDelay(anchor: TooltipAnchor, delayHighlight?: boolean): void;
  showNow(anchor: TooltipAnchor): void;
  /** Cancelled if the pointer returns or moves onto the tooltip (WCAG 1.4.13). */
  hideAfterDelay(): void;
  hide(): void;
  cancelHide(): void;
}

const SHOW_DELAY_MS = 280;
const HIDE_DELAY_MS = 140;

/** Highlights a hovered or focused message in all views and shows its tooltip. */
export function useMessageTooltip(): {
  readonly tip: TooltipAnchor | null;
  readonly handlers: TooltipHandlers;
} {
  const session = usePageSession();
  const [tip, setTip] = useState<TooltipAnchor | null>(null);
  const handlers = useMemo(() => createTooltipHandlers(session, setTip), [session]);
  useEffect(() => handlers.hide, [handlers]);
  return { tip, handlers };
}

function createTooltipHandlers(
  session: PageSession,
  setTip: (anchor: TooltipAnchor | null) => void,
): TooltipHandlers {
  let activeId: number | null = null;
  let showTimer: number | undefined;
  let hideTimer: number | undefined;

  function cancelHide(): void {
    clearTimeout(hideTimer);
    hideTimer = undefined;
  }

  function hide(): void {
    cancelHide();
    clearTimeout(showTimer);
    const { hover } = session.store.getState();
    if (hover?.kind === 'message' && hover.id === activeId) session.hover(null);
    activeId = null;
    setTip(null);
  }

  const highlight = (id: number) => session.hover({ kind: 'message', id });

  return {
    cancelHide,
    hide,
    hideAfterDelay() {
      hideTimer ??= window.setTimeout(hide, HIDE_DELAY_MS);
    },
    showAfterDelay(anchor, delayHighlight = false) {
      cancelHide();
      if (activeId === anchor.id) return;
      hide();
      activeId = anchor.id;
      if (!delayHighlight) highlight(anchor.id);
      showTimer = window.setTimeout(() => {
        if (delayHighlight) highlight(anchor.id);
        setTip(anchor);
      }, SHOW_DELAY_MS);
    },
    showNow(anchor) {
      hide();
      activeId = anchor.id;
      highlight(anchor.id);
      setTip(anchor);
    },
  };
}
