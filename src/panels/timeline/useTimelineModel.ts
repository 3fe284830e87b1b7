import { useMemo } from 'react';
import type { TimelineSource } from '../../diagram-models/timeline/buildTimelineModel';
import {
  buildBallotsTimeline,
  buildInstancesTimeline,
} from '../../diagram-models/timeline/columnTimeline';
import {
  buildFocusedTimeline,
  type FocusedTimelineOptions,
} from '../../diagram-models/timeline/focusedTimeline';
import { findCurrentSlot } from '../../session/explanation/currentSlot';
import type { PictureName } from '../../session/pictures';
import type { TimelineModel } from '../../ui/diagrams/timeline/model';
import { useTimelinePlan } from './useTimelinePlan';

/** What the timeline draws, besides the options of *Messages*. */
export interface PictureOptions {
  readonly picture: PictureName;
  /** The slot that the user has picked for *Ballots*. */
  readonly slot: number | null;
  readonly pannedBy: number;
}

/**
 * The timeline of the sandbox and Home, as one of its three pictures.
 * @param messageOptions must keep its identity while nothing in it changes
 */
export function useTimelineModel(
  source: TimelineSource,
  { picture, slot, pannedBy }: PictureOptions,
  messageOptions: FocusedTimelineOptions,
): TimelineModel {
  const model = useMemo(() => {
    if (picture === 'instances') return buildInstancesTimeline(source, { pannedBy });
    if (picture !== 'ballots') return buildFocusedTimeline(source, messageOptions);
    return buildBallotsTimeline(source, slot ?? findCurrentSlot(source, picture), {
      pannedBy,
      followsLosers: true,
    });
  }, [source, picture, slot, pannedBy, messageOptions]);
  const plan = useTimelinePlan(source, model, messageOptions);
  return useMemo(() => (plan ? { ...model, plan } : model), [model, plan]);
}
