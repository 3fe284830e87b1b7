/*
 * Builds the model of the cluster diagram for the sandbox, where the user controls the run. Like
 * the timeline, the diagram focuses on the server, slot and messages that the caption is about.
 */

import { groups } from 'd3-array';
import { getMessageFateAt, type TracedMessage } from '#engine/history/runTrace';
import { countSent } from '#engine/history/traceQueries';
import { isCrashed } from '#engine/history/visibleChanges';
import { explainRun } from '#engine/narration/facts/explainRun';
import { getSlotFacts } from '#engine/safety/recordFacts';
import type { Snapshot } from '#engine/scenario/run';
import type { CurrentBranchReader } from '#engine/session/state/currentBranchReader';
import type { SessionState } from '#engine/session/state/state';
import { getVocabulary } from '#engine/session/state/vocabulary';
import { resolveCaption } from '#engine/session/views/caption';
import type { CaptionEvidence } from '#engine/session/views/captionEvidence';
import { getLogProgress } from '#engine/snapshot/logMarkers';
import { getMessageAccessibleName, isHeartbeat } from '#engine/snapshot/messageTitles';
import { getServerRoles } from '#engine/snapshot/serverRoles';
import {
  getMessageCategory,
  isMessageAboutSlot,
  isPaxosMessage,
} from '#protocols/registry/messages';
import { isSameBallot } from '#protocols/shared/ballot';
import { decodeOperation } from '#protocols/shared/kv/index';
import { renderPhrase } from '#protocols/shared/phrase';
import type { Address } from '#simulator/address';
import type { ClusterModel, MessageModel } from '../types.ts';
import { buildClusterModel } from './clusterModel.ts';
import {
  type DrawnMessage,
  getDroppedMessages,
  getPendingMessages,
  selectDrawable,
  toEndedMessage,
} from './messageModels.ts';

/**
 * Everything that the sandbox's cluster diagram reads from the session. Each field keeps its object
 * identity until it changes, so sources can be compared shallowly.
 */
export interface ClusterSource
  extends Pick<
    SessionState,
    'scenario' | 'snapshot' | 'eventIndex' | 'trace' | 'preferences' | 'handBackTo'
  > {
  readonly records: CurrentBranchReader;
  readonly evidence: CaptionEvidence;
  readonly slot: number;
  /** Whether `slot` comes from the user's selection instead of from the caption. */
  readonly isSelected: boolean;
  /**
   * Whether to de-emphasize messages that no longer matter, as the sandbox does while the *Details*
   * panel is closed.
   */
  readonly isBrief: boolean;
  readonly isStill: boolean;
  readonly isAftermath: boolean;
  readonly isScripted: boolean;
}

export function getClusterSource(state: SessionState, isBrief: boolean): ClusterSource {
  const { scenario, snapshot, eventIndex, trace, preferences, selection, lesson, records } = state;
  const { evidence } = resolveCaption(state);
  const isSelected = selection !== null && selection.kind !== 'server';
  return {
    scenario,
    snapshot,
    eventIndex,
    trace,
    preferences,
    handBackTo: state.handBackTo,
    records,
    evidence,
    // Unlike the state machine view, the cards can still show a slot that all servers have
    // forgotten.
    slot: (isSelected ? null : evidence.slot) ?? state.getCurrentSlot(),
    isSelected,
    isBrief,
    isStill: isBrief && !state.playing,
    isAftermath: isBrief && hasScriptEndedInViolation(state),
    isScripted: lesson.slides > 0 && lesson.leftAtSlide === null,
  };
}

export function buildSandboxCluster(source: ClusterSource): ClusterModel {
  const { scenario, snapshot, slot, evidence, isSelected, isBrief, isAftermath } = source;
  const { observer } = source.preferences;
  const words = getVocabulary(source);
  const isTopic = isSelected || evidence.slot === slot || !isEarlierRequest(snapshot, slot);
  const voters = findVotersOfChoice(snapshot, slot);
  const showsMajority = observer && evidence.kind === 'chosen' && evidence.slot === slot;
  const { messages, omittedCount } = selectMessages(source);
  const model = buildClusterModel({
    scenario,
    snapshot,
    slot,
    preferences: { words, observer: observer && isTopic },
    messages,
    // If the caption is about Min, a message matters for the Done value that it carries.
    citations: evidence.citations.map((one) =>
      evidence.state === 'min' ? { ...one, fact: one.fact ?? 'done' } : one,
    ),
    quorums: showsMajority && voters ? [voters] : [],
    getMessageName: (message) => renderPhrase(getMessageAccessibleName(message), words),
    isMinor: (one) =>
      isAftermath || isBackground(one, source) || (isBrief && isCrashed(snapshot.world, one.to)),
  });
  return {
    ...model,
    messages: completeBroadcasts(model.messages, snapshot),
    subject: evidence.server,
    omittedCount,
  };
}

/**
 * Makes an in-flight message to a crashed server as prominent as the other messages of its
 * broadcast. The sender does not know who has crashed, so all the copies should look alike.
 */
function completeBroadcasts(
  messages: readonly MessageModel[],
  { world }: Snapshot,
): readonly MessageModel[] {
  const strong = messages.filter(
    ({ state, isFaint, isMinor }) => state === 'in-flight' && !isFaint && !isMinor,
  );
  return messages.map((message) => {
    const isCopy =
      isCrashed(world, message.to) &&
      strong.some(({ from, group }) => from === message.from && group === message.group);
    return isCopy ? { ...message, isFaint: false, isMinor: false } : message;
  });
}

/**
 * Returns all acceptors that have voted so far in the latest ballot that chose a value for the
 * slot. There may be more of them than the majority that chose it. Undefined if nothing is chosen.
 */
function findVotersOfChoice({ facts }: Snapshot, slot: number): readonly Address[] | undefined {
  const { chosen, ballots } = getSlotFacts(facts, slot);
  const choice = chosen.at(-1);
  if (!choice) return undefined;
  const votes = ballots.find(
    ({ ballot, value }) => value === choice.value && isSameBallot(ballot, choice.ballot),
  );
  return (votes ?? choice).acceptors;
}

/**
 * Whether a message is background traffic, which is drawn as a thin arrow. That applies to
 * heartbeats unless the user shows them in full, and to acknowledgements of decisions if `isBrief`
 * is set.
 */
function isBackground({ message }: DrawnMessage, { preferences, isBrief }: ClusterSource): boolean {
  if (isHeartbeat(message)) return preferences.heartbeats !== 'full';
  return isBrief && getMessageCategory(message) === 'ack';
}

interface SelectedMessages {
  readonly messages: readonly DrawnMessage[];
  readonly omittedCount: number;
}

function selectMessages(source: ClusterSource): SelectedMessages {
  const { snapshot, trace, records, eventIndex, evidence, preferences } = source;
  const { heartbeats } = preferences;
  const cited = new Set(evidence.citations.flatMap(({ ids }) => ids));
  const isIdleTraffic = ({ id, message }: DrawnMessage): boolean =>
    heartbeats !== 'full' && isHeartbeat(message) && !cited.has(id);
  const pending = getPendingMessages(snapshot);
  const inFlight = pending.filter((one) => !isIdleTraffic(one));
  const drawable = selectDrawable(inFlight, cited);
  const dropped = getDroppedMessages(trace.messages, records.eventAt, eventIndex).filter(
    (one) => !isIdleTraffic(one),
  );
  const major = [...drawable, ...selectDrawable(dropped, cited)];
  const isAtRest =
    source.isStill &&
    major.length === 0 &&
    records.eventAt(eventIndex)?.type !== 'fire' &&
    isCaughtUp(snapshot);
  const idle =
    heartbeats === 'hidden' || isAtRest ? [] : selectDrawable(pending.filter(isIdleTraffic), cited);
  const ended = listEndedCitations(source).filter(({ id }) => !major.some((one) => one.id === id));

  const current = [...major, ...ended, ...idle];
  const losses = listOpenLosses(source).filter(({ id }) => !current.some((one) => one.id === id));

  const strong = source.isScripted ? null : explainRun(source).messages;
  const isStraggler = ({ id, state, message }: DrawnMessage): boolean =>
    strong?.has(id) === false && state === 'in-flight' && !isHeartbeat(message);
  // While the servers are already busy, a client's requests to all of them would only clutter the
  // diagram, so they are faint.
  const isBusy =
    source.isBrief &&
    major.some((one) => isPaxosMessage(one.message) && !isBackground(one, source));
  const isSpareRequest = ({ from, state }: DrawnMessage): boolean =>
    isBusy &&
    state === 'in-flight' &&
    snapshot.world.clerks.some((clerk) => clerk.address === from && clerk.state?.context.asksAll);
  // A delivered or dropped message keeps its place in the order, so that the others do not move.
  const messages = [...current, ...losses]
    .sort((a, b) => a.id - b.id)
    .map((one) => ({
      ...one,
      isFaint:
        !cited.has(one.id) &&
        (source.isAftermath || isStraggler(one) || isSpareRequest(one) || losses.includes(one)),
    }));
  return { messages, omittedCount: inFlight.length - drawable.length };
}

/**
 * The maximum number of messages that a search through the run's trace examines, so that its cost
 * does not grow with the length of the run.
 */
const MAX_RECENT_MESSAGES = 60;

/**
 * Returns the lost messages that explain why a running server has not learned the slot's value. A
 * message counts only if it is the last one about that slot on its link. Messages stopped by a cut
 * link are left out, because the link is already drawn as cut.
 */
function listOpenLosses({
  trace,
  eventIndex,
  snapshot,
  slot,
}: ClusterSource): readonly DrawnMessage[] {
  const { learned } = getSlotFacts(snapshot.facts, slot);
  const count = countSent(trace.messages, eventIndex);
  const recent = trace.messages
    .slice(Math.max(0, count - MAX_RECENT_MESSAGES), count)
    .filter(({ message }) => !isHeartbeat(message) && isMessageAboutSlot(message, slot));
  function isOpenLoss(one: TracedMessage): boolean {
    const fate = getMessageFateAt(one, eventIndex);
    const isMissed =
      !isCrashed(snapshot.world, one.to) && !learned.some(({ server }) => server === one.to);
    return isMissed && (fate === 'dropped' || fate === 'lost');
  }
  return groups(recent, ({ from, to }) => [from, to].sort().join())
    .flatMap(([, all]) => all.slice(-1))
    .filter(isOpenLoss)
    .map(toEndedMessage);
}

/**
 * Returns the messages that the caption refers to and that are no longer in flight, so that they
 * stay in the diagram. If one reference in the caption covers several messages on the same link,
 * only the last is returned.
 */
function listEndedCitations({
  evidence,
  trace,
  eventIndex,
}: ClusterSource): readonly DrawnMessage[] {
  const shown = evidence.citations.flatMap(({ ids }) => {
    const ended = ids
      .flatMap((id) => trace.messages[id - 1] ?? [])
      .filter(
        (one) =>
          one.sentEventIndex <= eventIndex && getMessageFateAt(one, eventIndex) !== 'underWay',
      );
    // The messages of one citation are all marked as earlier or none is, so that they can still
    // share a label.
    const isEarlier = ended.every((one) => hasRunMovedOn(one, trace.messages, eventIndex));
    return groups(ended, ({ from, to }) => `${from} ${to}`)
      .flatMap(([, all]) => all.slice(-1))
      .map((one) => ({ ...toEndedMessage(one), isEarlier }));
  });
  return groups(shown, ({ id }) => id).flatMap(([, all]) => all.slice(0, 1));
}

/**
 * Whether another message has been both sent and delivered since this message was delivered or
 * dropped.
 */
function hasRunMovedOn(
  { endEventIndex, sentEventIndex }: TracedMessage,
  messages: readonly TracedMessage[],
  eventIndex: number,
): boolean {
  const start = countSent(messages, endEventIndex ?? sentEventIndex);
  const end = Math.min(countSent(messages, eventIndex), start + MAX_RECENT_MESSAGES);
  return messages
    .slice(start, end)
    .some((one) => one.from !== one.to && getMessageFateAt(one, eventIndex) === 'received');
}

/**
 * Whether the run is on its script's last slide and has a violation. Any messages still undelivered
 * then played no part in the violation, so they can be faint. Returns false if that slide
 * highlights a message.
 */
const hasScriptEndedInViolation = ({ snapshot, lesson }: SessionState): boolean =>
  snapshot.violations.length > 0 &&
  lesson.isAtSlideStart &&
  lesson.slide === lesson.slides - 1 &&
  !lesson.point?.some((target) => 'message' in target);

/** Whether all running replicas have applied the same slots, so that no heartbeat brings a decision. */
function isCaughtUp(snapshot: Snapshot): boolean {
  const running = snapshot.world.nodes.filter(
    ({ address, status }) =>
      status === 'up' && getServerRoles(snapshot, address).includes('replica'),
  );
  return new Set(running.map(({ address }) => getLogProgress(snapshot, address).applied)).size <= 1;
}

/**
 * Whether a client is waiting for a reply, but the slot has no chosen value other than requests
 * that were already answered. The diagram then does not announce the slot's chosen value, because
 * it would be mistaken for the pending request.
 */
function isEarlierRequest({ facts, world }: Snapshot, slot: number): boolean {
  const waiting = world.clerks.flatMap(({ state }) => state?.context.operation ?? []);
  return (
    waiting.length > 0 &&
    getSlotFacts(facts, slot).chosen.every(({ value }) => {
      const chosen = decodeOperation(value);
      return chosen && !waiting.some(({ clerk, id }) => clerk === chosen.clerk && id === chosen.id);
    })
  );
}
