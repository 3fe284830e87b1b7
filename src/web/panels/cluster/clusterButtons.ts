import type { ButtonHTMLAttributes } from 'react';
import type { Session } from '#engine/session/session';
import { isUserTheNetwork } from '#engine/session/state/byHand';
import type { SessionState } from '#engine/session/state/state';
import type { ClusterTarget } from '../../diagrams/cluster/types.ts';
import type { ClickAction } from '../../services/clicks/clickActions.ts';
import { SANDBOX_CLICKS } from '../../services/clicks/clickActions.ts';
import { NETWORK_CLICKS } from '../../services/clicks/networkClicks.ts';
import { normalizeKeyPress } from '../../services/commands/command.ts';
import { handleKeyOnTarget } from '../../services/commands/keyDispatch.ts';

/**
 * Returns the click, key, hover and focus handlers for a server or a message in the cluster
 * diagram.
 */
export function getButtonProps(
  session: Session,
  target: ClusterTarget,
): ButtonHTMLAttributes<HTMLElement> {
  return {
    onClick({ shiftKey }) {
      if (shiftKey) session.select(target);
      else activate(session, target);
    },
    onKeyDown(event) {
      if (target.kind === 'message' && ['Enter', 'Space'].includes(normalizeKeyPress(event) ?? ''))
        activate(session, target);
      else if (!handleKeyOnTarget(session, target, event)) return;
      event.preventDefault();
    },
    onPointerEnter: () => session.hover(target),
    onPointerLeave: () => session.hover(null),
    onFocus: ({ currentTarget }) =>
      currentTarget.matches(':focus-visible') && session.hover(target),
    onBlur: () => session.hover(null),
  };
}

export function findAction(
  state: Pick<SessionState, 'snapshot' | 'scenario' | 'handBackTo'>,
  target: ClusterTarget,
): ClickAction | null {
  const { snapshot } = state;
  const clicks = isUserTheNetwork(state) ? NETWORK_CLICKS : SANDBOX_CLICKS;
  return target.kind === 'message'
    ? clicks.atMessage(snapshot, target.id)
    : clicks.atServer(snapshot, target.server);
}

const activate = (session: Session, target: ClusterTarget): void =>
  findAction(session.store.getState(), target)?.perform(session);
