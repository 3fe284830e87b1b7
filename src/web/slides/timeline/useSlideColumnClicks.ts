import { useContext, useMemo, useState } from 'react';
import { findRoundEnd } from '#engine/narration/facts/openRound';
import type { SlideOptions } from '#engine/session/lesson/slideOptions';
import type { TimelineSource } from '../../diagrams/timeline/model/selection/timelineSource.ts';
import type { TimelineTarget } from '../../diagrams/timeline/types/targets.ts';
import type { TimelineModel } from '../../diagrams/timeline/types/timelineModel.ts';
import type { TimelineAction } from '../../diagrams/timeline/view/pointerTypes.ts';
import { ClickActionsContext } from '../../hooks/clickActionsContext.ts';
import { useDownload } from '../../hooks/useDownload.ts';
import { useProtocolTerms } from '../../hooks/useVocabulary.ts';

/**
 * A slide's timeline after applying the user's clicks on its columns, which can open a column or
 * pan the view.
 */
export interface ShownTimeline {
  readonly model: TimelineModel;
  getColumnAction(target: TimelineTarget): TimelineAction | null;
  /**
   * The action that returns from an opened column to the slide's original timeline, or null if no
   * column is open.
   */
  readonly wayBack: TimelineAction | null;
}

interface ColumnView {
  /**
   * The timeline model that the user clicked on. Their change lasts only while the slide shows this
   * model.
   */
  readonly of: TimelineModel;
  readonly round?: { readonly openSlot: number; readonly lastStep: number };
  readonly pannedBy?: number;
}

/**
 * Downloads the code that draws the messages of a column that the user opens. A slide's own arrows
 * are built by other code, so a lesson does not need this to start.
 */
export const loadRounds = () => import('../../diagrams/timeline/model/focusedTimeline.ts');

/**
 * Handles clicks on a slide's timeline when it is drawn as columns. Clicking a column shows its
 * messages, and clicking a fold pans the view. Neither changes the run.
 */
export function useSlideColumnClicks(
  source: TimelineSource,
  own: TimelineModel,
  options: SlideOptions,
): ShownTimeline {
  const { position } = useProtocolTerms();
  const takesClicks = useContext(ClickActionsContext).atPastMessage !== undefined;
  const [latest, setView] = useState<ColumnView | null>(null);
  const view = latest?.of === own ? latest : null;
  // Otherwise the column would open again when the viewer comes back to this slide.
  if (latest !== view) setView(null);
  const rounds = useDownload(view?.round ? loadRounds : null, () => setView(null));
  const model = useMemo((): TimelineModel => {
    if (rounds)
      return rounds.buildFocusedTimeline(source, { ...rounds.ROUND_OPTIONS, ...view?.round });
    if (!view || own.view !== 'columns' || !own.columns) return own;
    return { ...own, columns: { ...own.columns, pannedBy: view.pannedBy } };
  }, [source, own, view, rounds]);
  const wayBack = rounds ? { label: `show all ${position}s`, perform: () => setView(null) } : null;

  function getColumnAction(target: TimelineTarget): TimelineAction | null {
    if (!takesClicks) return null;
    if (target.kind === 'fold') {
      const { direction, pannedBy } = target;
      const label = direction < 0 ? 'go back' : 'go forward';
      return wayBack ?? { label, perform: () => setView({ of: own, pannedBy }) };
    }
    // A slide that hides its notes asks a question, which the messages would answer.
    const opensColumns = options.picture === 'instances' && options.showsNotes;
    if (target.kind !== 'column' || !opensColumns) return null;
    const { slot, step } = target;
    return {
      label: `show the messages of ${position} ${slot}`,
      perform: () =>
        setView({ of: own, round: { openSlot: slot, lastStep: findRoundEnd(source, slot, step) } }),
    };
  }
  return { model, getColumnAction, wayBack };
}
