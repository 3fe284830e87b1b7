import { getPresenter } from '../../cluster/presenters';
import { explainRun } from '../../narration/facts/explainRun';
import { getRequestedAt } from '../../narration/facts/openRound';
import { getOutcomeScope } from '../../narration/facts/outcomeScope';
import { findMainPart } from '../../narration/sentences/describeMilestone';
import { isAboutMin } from '../../narration/sentences/outcome';
import type { MilestonePart } from '../../narration/stops/milestoneParts';
import { isClerk } from '../../protocol-api/clerkCalls';
import { getSlotFacts } from '../../protocol-api/historyVariables';
import { getProtocol } from '../../protocols/registry';
import { getRoleInstance } from '../../run/history/branchRecords';
import { getMessageFateAt } from '../../run/history/runTrace';
import { findLastChange } from '../../run/history/visibleChanges';
import { getFollowedProposer } from '../../run/snapshot/followedProposer';
import { findMinStanding } from '../../run/snapshot/minStanding';
import type { Address } from '../../sim/address';
import { findServer } from '../../sim/world';
import type { CurrentBranchReader } from '../state/currentBranchReader';
import { isAutoplayOn } from '../state/playerMachine';
import type { SessionState } from '../state/state';
import {
  findEventRole,
  findHeadlineSlot,
  findLastActiveRole,
  getForgettingRole,
} from './actingRoles';
import { isScriptCaption } from './caption';
import { findActor, getEventServer } from './eventServer';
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

/** What the Inspector, the servers' table, the strip and the timeline's emphasis are about. */
export interface Subject extends StripSubject {
  /** Null if no server ran any code in the described event. */
  readonly role: string | null;
  /** The user's selection holds it in place. */
  readonly isPinned: boolean;
}

/** Several parts of the screen ask for the subject on every change of the session's state. */
const SUBJECTS = new WeakMap<SessionState, Subject>();

/** The caption's subject, unless the user has selected another. */
export function getSubject(state: SessionState, records: CurrentBranchReader): Subject {
  const known = SUBJECTS.get(state);
  if (known) return known;
  const followed = getCaptionSubject(state, records);
  const shown = findSelectedSubject(state, records, followed) ?? followed;
  const subject = { ...shown, role: state.pickedRole ?? shown.role };
  SUBJECTS.set(state, subject);
  return subject;
}

function findSelectedSubject(
  state: SessionState,
  records: CurrentBranchReader,
  followed: Subject,
): Subject | null {
  const { selection, snapshot, trace, eventIndex } = state;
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
    role: findEventRole(records.recordAt(at)),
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

/** The server that a run's caption is about. While it is about no server, the proposer stands in. */
export function getCaptionSubject(state: SessionState, records: CurrentBranchReader): Subject {
  const { captionTopic, eventIndex, snapshot, getCurrentSlot } = state;
  const parts = typeof captionTopic === 'object' ? captionTopic.parts : [];
  const isScripted = isScriptCaption(state, records);
  // A script's caption is not about a reply that another server happens to send at that moment.
  const told = isScripted ? parts.filter(({ kind }) => kind !== 'reply') : parts;
  const mainPart = told.length > 0 ? findMainPart(told) : undefined;
  const describedEvent = mainPart
    ? findPartEvent(mainPart, records)
    : findDescribedEvent(state, records);
  const outcome = describedEvent === null ? undefined : records.recordAt(describedEvent);
  // The slot of a `min` part is the new Min, in which nothing need have happened.
  const partSlot = mainPart?.kind === 'min' ? undefined : mainPart?.slot;
  const seq = (mainPart ? partSlot : findHeadlineSlot(outcome)) ?? getCurrentSlot();
  const actor = describedEvent === null ? null : findActor(describedEvent, records);
  const leader = mainPart?.kind === 'elected' ? findAnsweringLeader(state, records) : null;
  // A value is chosen by a majority, and not by the acceptor that happens to complete it.
  const isAboutServer = actor !== null && !isClerk(actor) && mainPart?.kind !== 'chosen';
  // These captions stay while one server after another acts.
  const isRoutine = captionTopic === 'routine';
  const hasLastingCaption =
    isRoutine || (state.playing && !mainPart && (state.keepsSending || isScripted));
  const proposer = getFollowedProposer(snapshot, seq);
  const described = leader ?? (isAboutServer ? actor : proposer);
  const server = hasLastingCaption ? proposer : described;
  // A routine request of Keep sending is one stop, so all of its transitions count as just taken.
  const stopStart = isRoutine ? getRequestedAt(state.trace, eventIndex) : eventIndex;
  const subject = {
    server,
    seq,
    firstEvent: Math.min(stopStart, ...parts.map(({ step }) => step.eventIndex)),
    lastEvent: eventIndex,
    describedEvent,
    isPinned: false,
  };
  const proposingRole = getProtocol(snapshot.protocol).hasLeader ? 'leader' : 'proposer';
  // After a click on a slot, the caption is about the ballot that got its value chosen.
  if (state.lookBack.round?.lastStep === eventIndex) {
    const [choice] = getSlotFacts(snapshot.facts, getCurrentSlot()).chosen;
    const winner = choice?.ballot.server ?? getFollowedProposer(snapshot, getCurrentSlot());
    return { ...subject, server: winner, seq: getCurrentSlot(), role: proposingRole };
  }
  // An event that the user has stepped onto keeps its own code.
  const isNarrated = state.lesson.stepping === 'events' && isScripted;
  const isSteppedCode = captionTopic === 'event' && isAboutServer && !isNarrated;
  const observer = isSteppedCode || isRoutine ? null : findMinObserver(state, records);
  if (observer !== null)
    return { ...subject, server: observer, role: getForgettingRole(snapshot.protocol) };
  const { getApplyingRole } = getPresenter(snapshot.protocol);
  if (mainPart?.kind === 'hole')
    return { ...subject, role: getApplyingRole(state.scenario.cluster) };
  // A client has no pseudo-code, and the server has yet to receive its request.
  const isSending = mainPart?.kind === 'request' || mainPart?.kind === 'action';
  const isAboutClient = isSending && actor !== null && isClerk(actor);
  if (isAboutClient) return { ...subject, role: null };
  const isAboutEvent =
    outcome !== undefined && (server === actor || (!mainPart && !hasLastingCaption && !isNarrated));
  return {
    ...subject,
    role: isAboutEvent ? findEventRole(outcome, mainPart?.kind) : proposingRole,
  };
}

/** How many waits, drops and holds a script may put between a server's step and its caption. */
const MAX_STAGING_EVENTS = 20;

/** A script often arranges the network before it speaks of what a server has just done. */
function findPartEvent({ kind, step }: MilestonePart, records: CurrentBranchReader): number {
  const { eventIndex } = step;
  if (kind !== 'caption') return eventIndex;
  for (let at = eventIndex; at > Math.max(0, eventIndex - MAX_STAGING_EVENTS); at--)
    if (findActor(at, records) !== null) return at;
  return eventIndex;
}

/** A poll or a heartbeat is described only if the user has stepped onto it. */
function findDescribedEvent(state: SessionState, records: CurrentBranchReader): number | null {
  const { captionTopic, eventIndex, playing, player } = state;
  if (captionTopic === 'routine') return findLastChange(records, eventIndex);
  if (captionTopic !== 'event') return null;
  if (playing || isAutoplayOn(player)) return findLastChange(records, eventIndex);
  // Once the run rests, its outcome stays in the caption while the last polls pass.
  const isTimer = records.eventAt(eventIndex)?.type === 'fire' && !records.isRoutineAt(eventIndex);
  const outcome = isTimer ? findOutcome(state, records) : null;
  return outcome && outcome !== state.narration?.headline ? null : eventIndex;
}

/** If the caption says what holds Min back, the server whose Min the log explains. */
function findMinObserver(state: SessionState, records: CurrentBranchReader): Address | null {
  const { lesson, snapshot, scenario, trace, playing } = state;
  if (isScriptCaption(state, records)) {
    const pointsAtMin = lesson.point?.some((target) => 'part' in target && target.part === 'min');
    return (pointsAtMin && findMinStanding(snapshot, scenario.cluster)?.observer) || null;
  }
  if (playing || trace.actions.length === 0 || !findOutcome(state, records)) return null;
  const source = { ...state, records };
  const scope = getOutcomeScope({ ...source, ...explainRun(source) }, records.getCurrentRun().run);
  return (isAboutMin(scope) && findMinStanding(snapshot, scenario.cluster)?.observer) || null;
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

/** The selected server, or that of the selected cell. A selected client does not count. */
export function getPickedServer({ selection, snapshot }: SessionState): Address | null {
  const selected = selection && 'server' in selection ? selection.server : null;
  return selected !== null && findServer(snapshot.world, selected) ? selected : null;
}
