import type { ButtonHTMLAttributes } from 'react';
import type { Snapshot } from '#engine/scenario/run';
import type { Session } from '#engine/session/session';
import type { ClusterTarget } from '../../diagrams/cluster/types';
import type { ClickAction } from '../../services/clicks/clickActions';
import { SANDBOX_CLICKS } from '../../services/clicks/clickActions';
import { normalizeKeyPress } from '../../services/commands/command';
import { handleKeyOnTarget } from '../../services/commands/keyDispatch';

/** The clicks and keys of a server or a message. */
export function getButtonProps(
  session: Session,
  target: ClusterTarget,
): ButtonHTMLAttributes<HTMLElement> {
  return {
    onClick({ shiftKey, detail }) {
      if (shiftKey) session.select(target);
      // The second click of a double click would restart the server that the first one crashed.
      else if (detail < 2) activate(session, target);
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

export const findAction = (snapshot: Snapshot, target: ClusterTarget): ClickAction | null =>
  target.kind === 'message'
    ? SANDBOX_CLICKS.atMessage(snapshot, target.id)
    : SANDBOX_CLICKS.atServer(snapshot, target.server);

const activate = (session: Session, target: ClusterTarget): void =>
  findAction(session.store.getState().snapshot, target)?.perform(session);
