import { useContext, useMemo, useState } from 'react';
import { findRoundEnd } from '#engine/narration/facts/openRound';
import type { SlideOptions } from '#engine/session/lesson/slideOptions';
import type { TimelineSource } from '../../diagrams/timeline/model/arrows/timelineSource.ts';
import type { TimelineTarget } from '../../diagrams/timeline/types/targets.ts';
import type { TimelineModel } from '../../diagrams/timeline/types/timelineModel.ts';
import type { TimelineAction } from '../../diagrams/timeline/view/pointerTypes.ts';
import { ClickActionsContext } from '../../hooks/clickActionsContext.ts';
import { useDownload } from '../../hooks/useDownload.ts';
import { useProtocolTerms } from '../../hooks/useVocabulary.ts';

/** A slide's timeline, as the viewer's clicks on its columns have left it. */
export interface ShownTimeline {
  readonly model: TimelineModel;
  getColumnAction(target: TimelineTarget): TimelineAction | null;
  /** Leads back from an opened column to the slide's own picture. */
  readonly wayBack: TimelineAction | null;
}

interface ColumnView {
  /** The view lasts for as long as the slide shows this picture. */
  readonly of: TimelineModel;
  readonly round?: { readonly openSlot: number; readonly lastStep: number };
  readonly pannedBy?: number;
}

/** A slide's own arrows are built in another way, so a lesson does not begin by downloading this. */
export const loadRounds = () => import('../../diagrams/timeline/model/focusedTimeline.ts');

/** A click on a column shows its messages, and one on a fold pans. Neither changes the run. */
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
    if (!view || !own.columns) return own;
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
