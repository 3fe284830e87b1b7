/*
 * A drawn reply has its request drawn, also where a later band draws the reply. The band in which the
 * request arrived draws it, whatever that band is about.
 */

import type { TracedMessage } from '#engine/history/runTrace';
import { listActionsBetween, listBetween } from '#engine/history/traceQueries';
import {
  type Band,
  divideIntoBands,
  listBandCatchUps,
} from '#engine/narration/facts/bands/divideIntoBands';
import type { Citation } from '#engine/narration/facts/evidence';
import { getCause } from '#engine/narration/facts/recentEvents';
import { prefer } from '#engine/narration/facts/rounds';
import { listMessagesSentAt } from '#engine/narration/facts/traceSelections';
import type { TimelineSource } from '../arrows/timelineSource';
import { findRequestOf } from '../arrows/visibleEvents';
import { findTrigger, listCarriers, listStepDowns } from './bandMessages';

/** Only so many of the latest calls are searched for requests that arrive in a band. */
const SEARCHED_CALLS = 8;

/**
 * The requests that arrive in a closed band, and whose replies may be drawn outside it.
 * @param drawn what the band draws anyway
 */
export function listAnsweredRequests(
  source: TimelineSource,
  band: Band,
  citations: readonly Citation[],
  drawn: readonly TracedMessage[],
): readonly TracedMessage[] {
  const arrivesInBand = ({ endEventIndex }: TracedMessage): boolean =>
    endEventIndex !== null && band.firstStep <= endEventIndex && endEventIndex <= band.lastStep;
  const ofServers = listLaterMessages(source, band, citations).flatMap(
    (one) => findRequestOf(source, one) ?? [],
  );
  return [...ofServers, ...listUndrawnCalls(source, band, drawn)].filter(arrivesInBand);
}

/** What later bands draw however early it was sent: what is cited or acted on, deposes a leader, or makes a server catch up. */
function listLaterMessages(
  source: TimelineSource,
  band: Band,
  citations: readonly Citation[],
): readonly TracedMessage[] {
  const { trace, records, eventIndex } = source;
  const rest = { ...band, firstStep: band.lastStep + 1, lastStep: eventIndex };
  const laterBands = divideIntoBands(source).bands.filter((one) => one.firstStep > band.lastStep);
  const citedIds = citations.flatMap(({ ids }) => ids);
  const touchedIds = listActionsBetween(trace, rest.firstStep, rest.lastStep)
    .map(records.eventAt)
    .flatMap((event) => (event && 'wire' in event ? event.wire : []));
  const carrierIds = laterBands.flatMap((one) => listCarriers(source, one));
  const depositions = listStepDowns(source, rest).flatMap(
    (stepDown) => getCause(source, stepDown.eventIndex) ?? [],
  );
  const triggers = laterBands
    .flatMap(listBandCatchUps)
    .flatMap((catchUp) => findTrigger(source, catchUp) ?? []);
  const ids = [...citedIds, ...touchedIds, ...carrierIds];
  return [...ids.flatMap((id) => trace.messages[id - 1] ?? []), ...depositions, ...triggers];
}

/** Any later band may answer a client. One copy of its request is enough, preferably one that a server acted on. */
function listUndrawnCalls(
  { trace }: TimelineSource,
  band: Band,
  drawn: readonly TracedMessage[],
): readonly TracedMessage[] {
  const hasArrived = ({ fate }: TracedMessage): boolean => fate === 'received';
  const hasEffect = ({ endEventIndex }: TracedMessage): boolean =>
    endEventIndex !== null && listMessagesSentAt(trace, endEventIndex).length > 0;
  return listBetween(trace.requests, 0, band.lastStep, SEARCHED_CALLS).flatMap(({ eventIndex }) => {
    const copies = listMessagesSentAt(trace, eventIndex).filter(
      ({ message }) => message.kind === 'request',
    );
    const best = prefer(copies, hasArrived);
    const isDrawn = best.some((one) => drawn.includes(one));
    return isDrawn ? [] : prefer(best, hasEffect).slice(0, 1);
  });
}
