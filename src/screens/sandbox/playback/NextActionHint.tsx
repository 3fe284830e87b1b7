import type { ReactNode } from 'react';
import { useEmbeddedIn } from '../../../page/hooks/useEmbeddedIn';
import { useIsNewRun } from '../../../page/hooks/useIsNewRun';
import { useHasDetails, useSession } from '../../../page/hooks/useSession';
import { useShownPicture } from '../../../panels/timeline/useShownPicture';
import type { PictureName } from '../../../session/pictures';
import type { SessionState } from '../../../session/state';
import { useMediaQuery } from '../../../ui/useMediaQuery';

/** Suggests what to try next. A new run has its cards instead, and Details needs no hint. */
export function NextActionHint(): ReactNode {
  const isTouch = useMediaQuery('(pointer: coarse)');
  const picture = useShownPicture(true);
  const hint = useSession((state) => getHint(state, picture, isTouch));
  const isNewRun = useIsNewRun();
  const hasDetails = useHasDetails();
  const isEmbedded = useEmbeddedIn() !== null;
  if (isNewRun || hasDetails || isEmbedded) return null;
  return <p className="playback-hint">{hint}</p>;
}

function getHint(
  { snapshot: { world }, player, eventIndex, length }: SessionState,
  picture: PictureName,
  isTouch: boolean,
): string {
  const verb = isTouch ? 'Tap' : 'Click';
  if (eventIndex < length && player !== 'autoplaying')
    return 'Acting here starts a new branch and keeps this one';
  if (world.nodes.some(({ status }) => status === 'crashed'))
    return `${verb} a crashed server to restart it`;
  if (picture === 'cluster') return `${verb} a message to drop it, a server to crash it`;
  if (picture === 'instances')
    return `${verb} a column to see its messages, or a lane to crash its server`;
  if (picture === 'ballots')
    return `${verb} a mark to drop its message, or a lane to crash its server`;
  // A finger cannot point, so on the timeline its first tap only shows what a second would do.
  if (isTouch) return 'Tap twice to drop an arrow or crash a server';
  return 'Click an arrow to drop it, or a lane to crash its server';
}
