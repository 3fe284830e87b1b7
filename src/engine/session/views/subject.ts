import { isClerk } from '#protocols/api/clerkCalls';
import { getPresenter } from '#protocols/registry/presenters';
import { getProtocol } from '#protocols/registry/protocols';
import type { Address } from '#simulator/address';
import { findServer } from '#simulator/world';
import { getRoleInstance } from '../../history/branchRecords.ts';
import { getMessageFateAt } from '../../history/runTrace.ts';
import { getRequestedAt } from '../../narration/facts/openRound.ts';
import { isForgottenByAll } from '../../narration/facts/slots/slotFacts.ts';
import type { Snapshot } from '../../scenario/run.ts';
import { getFollowedProposer } from '../../snapshot/followedProposer.ts';
import { getHighestSlot } from '../../snapshot/logCells.ts';
import { isAutoplayOn } from '../state/playerMachine.ts';
import type { SessionState } from '../state/state.ts';
import {
  findEventRole,
  findLastActiveRole,
  getForgettingRole,
  getListedOutcome,
} from './actingRoles.ts';
import { getCitedSlot, isScriptCaption, resolveCaption } from './caption.ts';
import { type CaptionEvidence, getEventEvidence } from './captionEvidence.ts';
import { findActor, getEventServer } from './eventServer.ts';
import type { ServerSlot } from './inspector.ts';

/**
 * The server and slot whose state machine diagrams are shown, and the range of events whose
 * transitions are highlighted as just taken.
 */
export interface StripSubject extends ServerSlot {
  readonly firstEvent: number;
  /**
   * The index of the last event whose transitions are highlighted. The state machines are shown as
   * they are after this event.
   */
  readonly lastEvent: number;
  /** The event that the caption describes, if it describes one. */
  readonly describedEvent: number | null;
}

/**
 * The server, slot, role and events that the detail views currently follow: the *Inspector*, the
 * table of servers, the state machine diagrams and the timeline's emphasis.
 */
export interface Subject extends StripSubject {
  /** The role to show, or null if no server ran any code in the described event. */
  readonly role: string | null;
  /**
   * Whether the user's selection determines the server and slot, so that they do not follow the
   * caption.
   */
  readonly isPinned: boolean;
}

/**
 * Caches the result of `getSubject`, which several parts of the screen call on every change of the
 * session's state.
 */
const SUBJECTS = new WeakMap<SessionState, Subject>();

/**
 * Returns the server, slot and role that the detail views should show. They follow the caption,
 * unless the user has selected something else.
 */
export function getSubject(state: SessionState): Subject {
  const known = SUBJECTS.get(state);
  if (known) return known;
  const followed = getCaptionSubject(state);
  const shown = findSelectedSubject(state, followed) ?? followed;
  const subject = { ...shown, role: state.pickedRole ?? shown.role };
  SUBJECTS.set(state, subject);
  return subject;
}

function findSelectedSubject(state: SessionState, followed: Subject): Subject | null {
  const { selection, snapshot, trace, eventIndex, records } = state;
  const seq = state.getCurrentSlot();
  const pinned = { ...followed, seq, isPinned: true };
  const server = getPickedServer(state);
  if (server !== null) {
    const isFollowed = server === followed.server && seq === followed.seq;
    const scope = { server, seq: getRoleInstance(snapshot.protocol, seq) };
    const role = (isFollowed && followed.role) || findLastActiveRole(scope, eventIndex, records);
    return { ...pinned, server, role: role ?? 'acceptor' };
  }
  if (selection?.kind === 'instance')
    return { ...pinned, server: getFollowedProposer(snapshot, seq) };

  const atEvent = (at: number): Subject => ({
    ...pinned,
    server: getEventServer(at, trace, records) ?? followed.server,
    describedEvent: at,
    role: findEventRole(getListedOutcome(records, at, snapshot.protocol)),
  });
  if (selection?.kind === 'event')
    return records.eventAt(selection.depth) ? atEvent(selection.depth) : null;
  const message = selection?.kind === 'message' && trace.messages[selection.id - 1];
  if (!message) return null;
  const { from, to, endEventIndex } = message;
  const hasArrived = getMessageFateAt(message, eventIndex) === 'received';
  if (hasArrived && endEventIndex !== null) return atEvent(endEventIndex);
  return { ...pinned, server: isClerk(from) ? to : from, role: null };
}

/**
 * Returns the server, slot and role that the caption is about. If the caption is not about a
 * server, the slot's proposer is used.
 */
export function getCaptionSubject(state: SessionState): Subject {
  const { captionTopic, eventIndex, snapshot, getCurrentSlot, records } = state;
  const stepped = findSteppedEvidence(state);
  const evidence = stepped ?? resolveCaption(state).evidence;
  const seq = stepped?.slot ?? getCitedSlot(state) ?? getKeptSlot(snapshot, getCurrentSlot());
  const server = evidence.server ?? getFollowedProposer(snapshot, seq);
  const steps =
    typeof captionTopic === 'object' ? captionTopic.parts.map(({ step }) => step.eventIndex) : [];
  // In a duel, the caption moves on from the latest milestone to the current ballot.
  const { eventIndex: toldAt = 0 } = evidence;
  const told = steps.length > 0 && toldAt > Math.max(...steps) ? [toldAt] : steps;
  // A routine request of Keep sending is one stop, so all of its transitions count as just taken.
  const stopStart =
    captionTopic === 'routine' ? getRequestedAt(state.trace, eventIndex) : eventIndex;
  return {
    server,
    seq,
    firstEvent: Math.min(stopStart, ...told),
    lastEvent: eventIndex,
    describedEvent: evidence.eventIndex ?? null,
    isPinned: false,
    role: stepped
      ? findEventRole(getListedOutcome(records, eventIndex, snapshot.protocol))
      : findRole(state, evidence, server),
  };
}

/**
 * Returns `slot`, or the newest slot if all servers have forgotten `slot`, because a forgotten slot
 * has no state machines to show.
 */
const getKeptSlot = (snapshot: Snapshot, slot: number): number =>
  isForgottenByAll(snapshot, slot) ? Math.max(slot, getHighestSlot(snapshot)) : slot;

/**
 * Returns the server and slot of the event that the user has single-stepped to, or null if the user
 * is not single-stepping. The detail views then show that event's code, even if the caption is an
 * outcome or a lesson's text.
 */
function findSteppedEvidence(state: SessionState): CaptionEvidence | null {
  const { captionTopic, eventIndex, playing, player, lesson, lookBack, records } = state;
  const isStepped = captionTopic === 'event' && !playing && !isAutoplayOn(player) && eventIndex > 0;
  const isNarrated = lesson.stepping === 'events' && isScriptCaption(state, records);
  if (!isStepped || isNarrated || lookBack.round?.lastStep === eventIndex) return null;
  // Once the run rests, its outcome stays the subject while the last polls pass.
  const isPoll = records.eventAt(eventIndex)?.type === 'fire' && !records.isRoutineAt(eventIndex);
  return isPoll ? null : getEventEvidence(eventIndex, records);
}

function findRole(
  { snapshot: { protocol }, scenario, captionTopic, records }: SessionState,
  { state, eventIndex, kind }: CaptionEvidence,
  server: Address,
): string | null {
  // Under Keep sending the rounds go on, also while the caption says that Min is held up.
  const isOnForgetting = state === 'min' && kind !== 'min' && captionTopic !== 'routine';
  if (isOnForgetting) return getForgettingRole(protocol);
  if (state === 'cells') return getPresenter(protocol).getApplyingRole(scenario.cluster);
  const proposingRole = getProtocol(protocol).hasLeader ? 'leader' : 'proposer';
  if (eventIndex === undefined) return proposingRole;
  const actor = findActor(eventIndex, records);
  // A client has no pseudo-code, and the server has yet to receive its request.
  const isSending = kind === 'request' || kind === 'action';
  if (isSending && actor !== null && isClerk(actor)) return null;
  return server === actor
    ? findEventRole(getListedOutcome(records, eventIndex, protocol), kind)
    : proposingRole;
}

/** The selected server, or that of the selected cell. A selected client does not count. */
export function getPickedServer({ selection, snapshot }: SessionState): Address | null {
  const selected = selection && 'server' in selection ? selection.server : null;
  return selected !== null && findServer(snapshot.world, selected) ? selected : null;
}
