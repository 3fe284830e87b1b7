import { type ButtonHTMLAttributes, useEffect } from 'react';
import type { ClickAction } from '../../page/clicks/clickActions';
import { SANDBOX_CLICKS } from '../../page/clicks/clickActions';
import { useClusterReasons } from '../../page/clicks/useClusterReasons';
import { normalizeKeyPress } from '../../page/commands/command';
import { handleKeyOnTarget } from '../../page/commands/keyDispatch';
import { useHighlights } from '../../page/hooks/useHighlights';
import { useHasDetails, usePageSession, useSession } from '../../page/hooks/useSession';
import type { Snapshot } from '../../scenario/run';
import type { Session } from '../../session/session';
import { findEnvelope } from '../../sim/world';
import { ClusterDiagram } from '../../ui/diagrams/cluster/ClusterDiagram';
import type { ClusterTarget } from '../../ui/diagrams/cluster/model';
import { ServerMenuButton } from './ServerMenuButton';
import { useCardDrag } from './useCardDrag';
import { useClusterModel, useMessageMotion } from './useClusterModel';
import { useMessageFocusRecovery } from './useMessageFocusRecovery';

/** The sandbox's cluster diagram. A click drops a message, or crashes or restarts a server. */
export function ClusterCanvas({ prefersDiscs }: { readonly prefersDiscs: boolean }) {
  const session = usePageSession();
  const isBrief = !useHasDetails();
  const model = useClusterModel(isBrief);
  const motion = useMessageMotion();
  const { hover, selection } = useHighlights();
  const getReason = useClusterReasons(useSession((state) => state.currentSlot));
  const drag = useCardDrag();
  const snapshot = useSession((state) => state.snapshot);
  const ids = model.messages.filter(({ state }) => state !== 'dropped').map(({ id }) => id);
  const container = useMessageFocusRecovery(ids);

  // A hovered message that arrives disappears without a pointer event.
  const hovered = useSession((state) => state.hover);
  const isHoverInside = hovered?.kind === 'message' && ids.includes(hovered.id);
  useEffect(() => {
    if (!isHoverInside) return;
    return () => {
      const now = session.store.getState();
      if (now.hover === hovered && !findEnvelope(now.snapshot.world, hovered.id))
        session.hover(null);
    };
  }, [isHoverInside, hovered, session]);

  return (
    <div ref={container} className="cluster-canvas" onPointerMove={session.playback.noteAiming}>
      <ClusterDiagram
        model={model}
        density="compact"
        prefersDiscs={prefersDiscs}
        highlight={{
          hovered: hovered?.kind === 'message' ? hovered.id : undefined,
          servers: new Set([...hover.servers, ...selection.servers]),
          messages: new Set(
            [hover, selection].flatMap((h) => [
              ...ids.filter((id) => h.messages.has(id) || h.causes.has(id)),
            ]),
          ),
        }}
        motion={motion}
        getReason={getReason}
        getButtonProps={(target) => ({
          ...getButtonProps(session, target),
          'data-click-label': findAction(snapshot, target)?.label,
          ...(target.kind === 'server' && drag.getHandlers(target.server)),
        })}
        renderControls={(target) =>
          target.kind === 'server' && <ServerMenuButton server={target.server} />
        }
      />
      {drag.hint && <p className="drag-hint">{drag.hint}</p>}
    </div>
  );
}

function getButtonProps(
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

const findAction = (snapshot: Snapshot, target: ClusterTarget): ClickAction | null =>
  target.kind === 'message'
    ? SANDBOX_CLICKS.atMessage(snapshot, target.id)
    : SANDBOX_CLICKS.atServer(snapshot, target.server);

const activate = (session: Session, target: ClusterTarget): void =>
  findAction(session.store.getState().snapshot, target)?.perform(session);
