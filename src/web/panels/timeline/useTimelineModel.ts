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

/** The timeline of the sandbox and Home, as one of its three pictures. */
export function useTimelineModel(settings: TimelineSettings): TimelineModel {
  const record = useSessionPart('record');
  const source = useTimelineSource();
  const options = useTimelineOptions(settings);
  const planned = useMemo(() => planTimeline(source, options, record), [source, options, record]);
  const plan = usePlanBeforeFaults(planned);
  return useMemo(() => attachPlan({ ...planned, plan }), [planned, plan]);
}

/** Most changes of the session leave the options as they are, and must not build the picture again. */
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

/** The objects within the options that are made anew each time. */
function listParts({ messages, columns, ...general }: TimelineOptions): readonly unknown[] {
  const { filter, slide, ...arrows } = messages;
  return [general, columns, arrows, filter, slide];
}
