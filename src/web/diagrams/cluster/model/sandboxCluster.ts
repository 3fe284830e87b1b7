/* The cluster of a run that the user steers. It follows the caption's evidence, as the timeline does. */

import { groups } from 'd3-array';
import { getMessageFateAt, type TracedMessage } from '#engine/history/runTrace';
import { countSent } from '#engine/history/traceQueries';
import { isCrashed } from '#engine/history/visibleChanges';
import { explainRun } from '#engine/narration/facts/explainRun';
import { getSlotFacts } from '#engine/safety/recordFacts';
import type { Snapshot } from '#engine/scenario/run';
import type { CurrentBranchReader } from '#engine/session/state/currentBranchReader';
import type { SessionState } from '#engine/session/state/state';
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

/** All that the picture takes from the session. Its fields keep their identity while they do not change. */
export interface ClusterSource
  extends Pick<SessionState, 'scenario' | 'snapshot' | 'eventIndex' | 'trace' | 'preferences'> {
  readonly records: CurrentBranchReader;
  readonly evidence: CaptionEvidence;
  readonly slot: number;
  /** The user's selection, and not the caption, has chosen the slot. */
  readonly isSelected: boolean;
  /** Messages that no longer matter recede, as in the sandbox without Details. */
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
    records,
    evidence,
    // Unlike the machines, cards can still show a slot that all servers have forgotten.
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
  const { words, observer } = source.preferences;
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
    // What a message does for Min is to carry a Done.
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

/** A sender does not know who has crashed, so that copy is as strong as the rest of its broadcast. */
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

/** All that have voted for the latest choice by now, who may be more than the majority that made it. */
function findVotersOfChoice({ facts }: Snapshot, slot: number): readonly Address[] | undefined {
  const { chosen, ballots } = getSlotFacts(facts, slot);
  const choice = chosen.at(-1);
  if (!choice) return undefined;
  const votes = ballots.find(
    ({ ballot, value }) => value === choice.value && isSameBallot(ballot, choice.ballot),
  );
  return (votes ?? choice).acceptors;
}

/** Heartbeats and the acknowledgements of decisions. */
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
  // A client that asks all servers would cross the whole picture while they are already at work.
  const isBusy =
    source.isBrief &&
    major.some((one) => isPaxosMessage(one.message) && !isBackground(one, source));
  const isSpareRequest = ({ from, state }: DrawnMessage): boolean =>
    isBusy &&
    state === 'in-flight' &&
    snapshot.world.clerks.some((clerk) => clerk.address === from && clerk.state?.context.asksAll);
  // A message that ends keeps its place in the order, so that the others do not move.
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

/** How many messages a search looks at, so that the work does not grow with the run. */
const MAX_RECENT_MESSAGES = 60;

/**
 * The lost messages that explain why a running server does not know the slot's value. Each is the
 * last that its link has carried about that slot. A cut link has its own mark.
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

/** A cited message stays after it has landed. Of those that one citation has on one link, the last stands for all. */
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
    // The messages of one citation are marked together, so that they can still share a pill.
    const isEarlier = ended.every((one) => hasRunMovedOn(one, trace.messages, eventIndex));
    return groups(ended, ({ from, to }) => `${from} ${to}`)
      .flatMap(([, all]) => all.slice(-1))
      .map((one) => ({ ...toEndedMessage(one), isEarlier }));
  });
  return groups(shown, ({ id }) => id).flatMap(([, all]) => all.slice(0, 1));
}

/** Whether another message has been both sent and delivered since this one ended. */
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

/** The messages that such a script leaves undelivered played no part, unless its last slide points at one. */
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

/** Whether the slot holds an answered request while another waits. Announcing it would make that one look chosen. */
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
