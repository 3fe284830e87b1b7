import { isClerk } from '../../protocol-api/clerkCalls';
import type { Address } from '../../sim/address';
import { explainRun } from '../facts/explainRun';
import type { BranchRecords } from '../history/branchRecords';
import { getFollowedProposer } from '../snapshot/followedProposer';
import type { CurrentBranchReader } from '../state/currentBranchReader';
import type { SessionState } from '../state/state';
import { isScriptCaption } from './caption';
import { findOutcome } from './findOutcome';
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
export function getCaptionSubject(state: SessionState, records: CurrentBranchReader): StripSubject {
  const { captionTopic, eventIndex, snapshot, currentSlot } = state;
  const parts = typeof captionTopic === 'object' ? captionTopic.parts : [];
  const mainPart = parts[0];
  const steppedEvent = captionTopic === 'event' ? eventIndex : null;
  const describedEvent = mainPart?.step.eventIndex ?? steppedEvent;
  // The slot of a `min` part is the new Min, in which nothing need have happened.
  const describedSlot = mainPart?.kind === 'min' ? undefined : mainPart?.slot;
  const seq = describedSlot ?? currentSlot;
  const actor = describedEvent === null ? null : findActor(describedEvent, records);
  const leader = mainPart?.kind === 'elected' ? findAnsweringLeader(state, records) : null;
  // A value is chosen by a majority, and not by the acceptor that happens to complete it.
  const isAboutServer = actor !== null && !isClerk(actor) && mainPart?.kind !== 'chosen';
  // These captions stay while one server after another acts.
  const hasLastingCaption =
    state.playing && (state.keepsSending || isScriptCaption(state, records));
  const proposer = getFollowedProposer(snapshot, seq);
  const described = leader ?? (isAboutServer ? actor : proposer);
  return {
    server: hasLastingCaption ? proposer : described,
    seq,
    firstEvent: Math.min(eventIndex, ...parts.map(({ step }) => step.eventIndex)),
    lastEvent: eventIndex,
    describedEvent,
  };
}

/**
 * The leader that got a request chosen, if the closing caption is about that request. An election
 * that follows its answer by the servers' own timers is then beside the point.
 */
function findAnsweringLeader(state: SessionState, records: CurrentBranchReader): Address | null {
  const { request, actions } = explainRun({ ...state, records });
  if (!request?.choice) return null;
  const leader = request.choice.ballot.server;
  const hasActedSince = actions.some(({ eventIndex }) => eventIndex > request.endedAt);
  const isUp = state.snapshot.world.nodes[leader - 1]?.status === 'up';
  return isUp && !hasActedSince && findOutcome(state, records) ? leader : null;
}

/** No server handles a crash, so its record names none. */
function findActor(eventIndex: number, records: BranchRecords): Address | null {
  const event = records.eventAt(eventIndex);
  return event?.type === 'crash' ? event.node : (records.recordAt(eventIndex)?.node ?? null);
}
