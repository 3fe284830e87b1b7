import type { RefObject } from 'react';
import { useSession } from '../../../page/hooks/useSession';
import type { SessionState } from '../../../session/state/state';
import { useElementSize } from '../../../ui/useElementSize';
import { useTextScale } from '../layout/useScreenShape';
import { fitPicture, type PictureFit } from './fitPicture';

/** The lanes that need height of their own: all but the first client's. */
export const countRows = ({ snapshot: { world } }: SessionState): number =>
  world.nodes.length + Math.max(0, world.clerks.length - 1);

/** How the picture fits the element that gets the ref; null until that has been measured. */
export function usePictureFit(): readonly [RefObject<HTMLDivElement | null>, PictureFit | null] {
  const [ref, { width, height }] = useElementSize<HTMLDivElement>();
  const scale = useTextScale();
  const rowCount = useSession(countRows);
  if (width === 0) return [ref, null];
  return [ref, fitPicture({ width: width / scale, height: height / scale }, rowCount)];
}
