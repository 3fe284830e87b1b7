import type { SessionState } from '#engine/session/state/state';
import type { Size } from '#lib/geometry';
import { useSession } from '../../../hooks/useSession.ts';
import { useTextScale } from '../layout/useTextScale.ts';
import { fitPicture, type PictureFit } from './fitPicture.ts';

/**
 * Returns the number of timeline rows that need their own height, which is every server and every
 * client but the first.
 */
export const countRows = ({ snapshot: { world } }: SessionState): number =>
  world.nodes.length + Math.max(0, world.clerks.length - 1);

export function usePictureFit({ width, height }: Size, hasPanel: boolean): PictureFit {
  const scale = useTextScale();
  const rowCount = useSession(countRows);
  return fitPicture({ width: width / scale, height: height / scale }, rowCount, hasPanel);
}
