import { useMemo } from 'react';
import { getSlotFacts } from '../../check/recordFacts';
import { buildClusterModel } from '../../diagrams/cluster/model/clusterModel';
import {
  type DrawnMessage,
  getDroppedMessages,
  getPendingMessages,
} from '../../diagrams/cluster/model/messageModels';
import type { ClusterModel, MessageMotion } from '../../diagrams/cluster/types';
import { explainRun } from '../../narration/facts/explainRun';
import { useRenderClock, useSession, useSessionPart } from '../../page/hooks/useSession';
import { decodeOperation } from '../../paxos/kv';
import { renderPhrase } from '../../paxos/phrase';
import { isCrashed } from '../../run/history/visibleChanges';
import { getLogProgress } from '../../run/snapshot/logMarkers';
import { getMessageAccessibleName, isHeartbeat } from '../../run/snapshot/messageTitles';
import { getServerRoles } from '../../run/snapshot/serverRoles';
import type { Snapshot } from '../../scenario/run';
import type { SessionState } from '../../session/state/state';
import { createProgressAtTime } from './messageProgress';

/** @param isBrief whether messages that no longer matter recede, as in the sandbox without Details */
export function useClusterModel(isBrief = false): ClusterModel {
  const records = useSessionPart('record');
  const scenario = useSession((state) => state.scenario);
  const snapshot = useSession((state) => state.snapshot);
  const eventIndex = useSession((state) => state.eventIndex);
  const trace = useSession((state) => state.trace);
  const slot = useSession((state) => state.getCurrentSlot());
  const preferences = useSession((state) => state.preferences);
  const isSelected = useSession(
    ({ selection }) => selection !== null && selection.kind !== 'server',
  );
  const isStill = useSession(({ playing }) => isBrief && !playing);
  const isAftermath = useSession((state) => isBrief && hasScriptEndedInViolation(state));
  const isScripted = useSession(({ lesson }) => lesson.slides > 0 && lesson.leftAtSlide === null);
  return useMemo(() => {
    const { heartbeats, words } = preferences;
    const { eventAt } = records;
    const observer = preferences.observer && (isSelected || !isEarlierRequest(snapshot, slot));
    const isMinor = ({ message }: DrawnMessage) => heartbeats !== 'full' && isHeartbeat(message);
    const pending = getPendingMessages(snapshot);
    const major = [...pending, ...getDroppedMessages(trace.messages, eventAt, eventIndex)]
      .filter((message) => !isMinor(message))
      // A dropped message keeps its place, so that the others do not move.
      .sort((a, b) => a.id - b.id);
    const isAtRest =
      isStill && major.length === 0 && eventAt(eventIndex)?.type !== 'fire' && isCaughtUp(snapshot);
    const messages =
      heartbeats === 'hidden' || isAtRest ? major : [...major, ...pending.filter(isMinor)];
    const strong = isScripted
      ? null
      : explainRun({ trace, records, eventIndex, snapshot }).messages;
    const isPale = (one: DrawnMessage): boolean =>
      isAftermath ||
      (strong?.has(one.id) === false && one.state === 'in-flight' && !isHeartbeat(one.message));
    return buildClusterModel({
      scenario,
      snapshot,
      slot,
      preferences: { words, observer },
      messages: messages.map((one) => (isPale(one) ? { ...one, isFaint: true } : one)),
      getMessageName: (message) => renderPhrase(getMessageAccessibleName(message), words),
      isMinor: (message) =>
        isAftermath || isMinor(message) || (isBrief && isCrashed(snapshot.world, message.to)),
    });
  }, [
    scenario,
    snapshot,
    eventIndex,
    records,
    trace,
    isScripted,
    slot,
    preferences,
    isSelected,
    isBrief,
    isStill,
    isAftermath,
  ]);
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

/** A dot on each arrow follows the playback clock. */
export function useMessageMotion(): MessageMotion {
  const { eventAt } = useSessionPart('record');
  const clock = useRenderClock();
  const world = useSession(({ snapshot }) => snapshot.world);
  const eventIndex = useSession((state) => state.eventIndex);
  return useMemo(() => {
    const progress = new Map(
      [...world.wires, ...world.held].map((envelope) => [
        envelope.id,
        createProgressAtTime(envelope, world, eventIndex, eventAt),
      ]),
    );
    return {
      moves: 'dot',
      getProgress: (id, rest) => progress.get(id)?.(clock.now()) ?? rest,
      subscribe: (onFrame) => clock.subscribe(onFrame),
    };
  }, [world, eventIndex, eventAt, clock]);
}
