import type { ReactElement } from 'react';
import { useSession } from '../../../page/hooks/useSession';
import type { SessionState } from '../../../session/state';
import { useMediaQuery } from '../../../ui/useMediaQuery';

/** Suggests what to try next in the sandbox. */
export function NextActionHint(): ReactElement {
  const verb = useMediaQuery('(pointer: coarse)') ? 'Tap' : 'Click';
  return <p className="playback-hint">{useSession((state) => getHint(state, verb))}</p>;
}

function getHint(
  { snapshot: { world }, player, eventIndex, length }: SessionState,
  verb: string,
): string {
  if (eventIndex < length && player !== 'autoplaying')
    return 'Acting here starts a new branch and keeps this one';
  if (world.nodes.some(({ status }) => status === 'crashed'))
    return `${verb} a crashed server to restart it`;
  if (player === 'resting' && world.clerks.length > 0)
    return `${verb} an arrow to drop it, or a lane to crash its server there`;
  return `${verb} a message to drop it, a server to crash it`;
}
