import { isClerk } from '../../protocol-api/clerkCalls';
import type { Address } from '../../sim/address';
import type { BranchRecords } from '../indexes/branchRecords';
import type { SessionState } from '../state';
import { getFollowedProposer } from './followedProposer';
import type { ServerSlot } from './inspector';

/** Whose machines the strip shows, and the events whose transitions count as just taken. */
export interface StripSubject extends ServerSlot {
  readonly firstEvent: number;
  /** The machines are in the states that they have after this event. */
  readonly lastEvent: number;
  /** The event that the caption describes, if it describes one. */
  readonly describedEvent: number | null;
}

/** The server that a run's caption is about. While it is about no server, the proposer stands in. */
export function getCaptionSubject(
  { captionTopic, eventIndex, snapshot, focus }: SessionState,
  records: BranchRecords,
): StripSubject {
  const parts = typeof captionTopic === 'object' ? captionTopic.parts : [];
  const mainPart = parts[0];
  const steppedEvent = captionTopic === 'event' ? eventIndex : null;
  const describedEvent = mainPart?.step.eventIndex ?? steppedEvent;
  // The slot of a `min` part is the new Min, in which nothing need have happened.
  const describedSlot = mainPart?.kind === 'min' ? undefined : mainPart?.slot;
  const seq = describedSlot ?? focus;
  const actor = describedEvent === null ? null : findActor(describedEvent, records);
  const isAboutServer = actor !== null && !isClerk(actor);
  return {
    server: isAboutServer ? actor : getFollowedProposer(snapshot, seq),
    seq,
    firstEvent: Math.min(eventIndex, ...parts.map(({ step }) => step.eventIndex)),
    lastEvent: eventIndex,
    describedEvent,
  };
}

/** No server handles a crash, so its record names none. */
function findActor(eventIndex: number, records: BranchRecords): Address | null {
  const event = records.eventAt(eventIndex);
  return event?.type === 'crash' ? event.node : (records.recordAt(eventIndex)?.node ?? null);
}
