import { useMemo } from 'react';
import type { DraftStop } from '#engine/history/lessonDraft';
import { getStopKeys, withStopKeys } from '#engine/session/drafts/draftDrawing';
import {
  type HighlightableTarget,
  isTargetHighlighted,
  toggleHighlightTarget,
} from '#engine/session/views/editHighlights';
import { useSession } from '../../hooks/useSession.ts';
import type { ClickAction, ClickActions } from '../../services/clicks/clickActions.ts';
import type { DraftDisplay } from '../../slides/useDraftDisplay.ts';

/**
 * Returns the click actions for the lesson editor's preview. Clicking a server, message or cell
 * toggles whether the slide or question highlights it.
 */
export function useHighlightToggles(
  { edited: { stops }, stop, snapshot }: DraftDisplay,
  write: (stop: DraftStop) => void,
): ClickActions {
  const traced = useSession(({ trace }) => trace.messages);
  return useMemo(() => {
    const before = getStopKeys(stops, stop).point;
    function getToggleAction(target: HighlightableTarget): ClickAction {
      const isPressed = isTargetHighlighted(snapshot, before, target, traced);
      return {
        label: isPressed ? 'remove highlight' : 'highlight it',
        isPressed,
        perform() {
          const point = toggleHighlightTarget(snapshot, before, target, traced) ?? [];
          write(withStopKeys(stops, stop, { point }));
        },
      };
    }
    return {
      atServer: (_, server) => getToggleAction({ kind: 'server', server }),
      atMessage: (_, id) => getToggleAction({ kind: 'message', id }),
      atPastMessage: (_, { id }) => getToggleAction({ kind: 'message', id }),
      atCell: (server, seq) => getToggleAction({ kind: 'cell', server, seq }),
    };
  }, [snapshot, traced, stops, stop, write]);
}
