import { createContext, type ReactNode } from 'react';
import type { TimelineDrawing } from '../../diagrams/timeline/view/Timeline.tsx';

export interface Invitation {
  render(drawing: TimelineDrawing): ReactNode;
  /**
   * Hides the hint that invites the user to click on the timeline. It is called once the user has
   * clicked a message or a server's line.
   */
  dismiss(): void;
}

/**
 * The hint that invites the user to click on the timeline. A screen provides it for as long as the
 * hint should be shown.
 */
export const InvitationContext = createContext<Invitation | null>(null);
