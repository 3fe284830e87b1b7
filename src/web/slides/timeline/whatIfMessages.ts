import type { TracedMessage } from '#engine/history/runTrace';
import { listFaults } from '#engine/history/whatIf';
import type { SlideHighlight } from '#engine/narration/facts/focus/slideHighlight';
import { omitKeptFaults } from '#engine/session/lesson/keptFaults';
import { isHeartbeat } from '#engine/snapshot/messageTitles';
import type { TimelineSource } from '../../diagrams/timeline/model/selection/timelineSource.ts';

type WhatIfSource = Omit<TimelineSource, 'vocabulary'>;

/**
 * Returns the messages that the user has dropped since leaving the lesson's script. The list is
 * empty in an exercise, where a drop is only one of many moves and gets no special emphasis.
 */
export function listViewerDrops(
  { scenario, trace, records, eventIndex }: WhatIfSource,
  leftAtEvent: number | null,
): readonly TracedMessage[] {
  if (leftAtEvent === null || scenario.challenge) return [];
  const faults = listFaults({ trace, eventAt: records.eventAt }, leftAtEvent - 1, eventIndex);
  return omitKeptFaults(faults, scenario, leftAtEvent).flatMap(({ event, message }) =>
    event.type === 'drop' && message ? message : [],
  );
}

/**
 * Returns what to highlight after the user has changed a slide's run. It keeps the slide's slot and
 * messages, and adds the messages that the user dropped or that their change caused. Other messages
 * that the slide left out therefore stay out.
 */
export function getWhatIfHighlight(
  { messages, seq }: SlideHighlight,
  source: WhatIfSource,
  leftAtEvent: number,
): SlideHighlight {
  const dropped = listViewerDrops(source, leftAtEvent).map(({ id }) => id);
  const caused = source.snapshot.world.wires
    .filter(
      ({ id, message }) =>
        (source.trace.messages[id - 1]?.sentEventIndex ?? 0) >= leftAtEvent &&
        !isHeartbeat(message),
    )
    .map(({ id }) => id);
  return {
    servers: new Set(),
    messages: new Set([...messages, ...dropped, ...caused]),
    seq,
    quorums: [],
    targets: [],
  };
}
