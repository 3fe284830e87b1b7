import { createContext, type ReactNode, useContext, useEffect, useState } from 'react';
import type { RenderPace } from '#engine/session/playback/renderScheduler';
import { ThrottledSessionContext, useSessionPart } from '../hooks/useSession.ts';

/**
 * Whether this part of the page is visible. It is false inside a part that is scrolled out of view.
 */
export const InViewContext = createContext(true);

/**
 * Limits how often its children re-render during fast playback. The parts of the page that are
 * wrapped in it take turns to render.
 */
export function ThrottledRender({
  pace,
  children,
}: {
  readonly pace: RenderPace;
  readonly children: ReactNode;
}) {
  const drawing = useSessionPart('renderScheduler');
  const [part] = useState(() => drawing.createThrottledSession(pace));
  useEffect(() => part.attach(), [part]);
  const isInView = useContext(InViewContext);
  useEffect(() => part.setInView(isInView), [part, isInView]);
  return <ThrottledSessionContext value={part}>{children}</ThrottledSessionContext>;
}
