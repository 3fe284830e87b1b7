import { type ReactNode, useEffect, useState } from 'react';
import type { RenderPace } from '../../session/renderScheduler';
import { ThrottledSessionContext, useActions } from '../hooks/useSession';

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
  const drawing = useActions('renderScheduler');
  const [part] = useState(() => drawing.createThrottledSession(pace));
  useEffect(() => part.attach(), [part]);
  return <ThrottledSessionContext value={part}>{children}</ThrottledSessionContext>;
}
