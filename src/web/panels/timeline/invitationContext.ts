import { createContext, type ReactNode } from 'react';
import type { TimelineDrawing } from '../../diagrams/timeline/view/Timeline.tsx';

export interface Invitation {
  render(drawing: TimelineDrawing): ReactNode;
  /** The user has clicked a message or a lane. */
  dismiss(): void;
}

/** A screen provides this for as long as it invites the user to click on the timeline. */
export const InvitationContext = createContext<Invitation | null>(null);
