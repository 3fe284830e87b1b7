import { createContext, type ReactNode, useContext, useEffect, useState } from 'react';
import type { RenderPace } from '#engine/session/playback/renderScheduler';
import { ThrottledSessionContext, useSessionPart } from '../hooks/useSession.ts';

/**
 * Whether this part of the page is visible. It is false inside a part that is scrolled out of view.
 */
export const InViewContext = createContext(true);

/**
 * Wraps a part of the page that takes turns rendering with the other parts during fast playback.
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
