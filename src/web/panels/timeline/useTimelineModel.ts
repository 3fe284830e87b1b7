import { useMemo, useRef } from 'react';
import { shallow } from 'zustand/shallow';
import type { TimelineModel } from '../../diagrams/timeline/types/timelineModel.ts';
import { useSession, useSessionPart } from '../../hooks/useSession.ts';
import { attachPlan, planTimeline } from './planTimeline.ts';
import {
  getTimelineOptions,
  type TimelineOptions,
  type TimelineSettings,
} from './timelineOptions.ts';
import { usePlanBeforeFaults } from './usePlanBeforeFaults.ts';
import { useTimelineSource } from './useTimelineSource.ts';

/**
 * Returns the timeline model for the sandbox or the Home page, in the *Messages*, *Ballots* or
 * *Instances* view.
 */
export function useTimelineModel(settings: TimelineSettings): TimelineModel {
  const record = useSessionPart('record');
  const source = useTimelineSource();
  const options = useTimelineOptions(settings);
  const planned = useMemo(() => planTimeline(source, options, record), [source, options, record]);
  const plan = usePlanBeforeFaults(planned);
  return useMemo(() => attachPlan({ ...planned, plan }), [planned, plan]);
}

/**
 * Returns the timeline's options, and keeps the same object while they are unchanged. Most session
 * updates do not affect them, and must not cause the timeline to be rebuilt.
 */
function useTimelineOptions(settings: TimelineSettings): TimelineOptions {
  const latest = useRef<TimelineOptions>(null);
  return useSession((state) => {
    const options = getTimelineOptions(state, settings);
    if (!latest.current || !areEqual(latest.current, options)) latest.current = options;
    return latest.current;
  });
}

function areEqual(a: TimelineOptions, b: TimelineOptions): boolean {
  const otherParts = listParts(b);
  return listParts(a).every((part, i) => shallow(part, otherParts[i]));
}

/**
 * Splits the timeline's options into the nested objects that are recreated on every call, so that
 * each can be compared shallowly.
 */
function listParts({ messages, columns, ...general }: TimelineOptions): readonly unknown[] {
  const { filter, slide, ...arrows } = messages;
  return [general, columns, arrows, filter, slide];
}
