import { interpolateNumber } from 'd3-interpolate';
import { useMemo, useRef } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { Snapshot } from '#engine/scenario/run';
import { getCurrentPhase, getPhaseProgress } from '#engine/session/lesson/slideTransition';
import type { Micros } from '#simulator/time';
import { findEnvelope } from '#simulator/world';
import {
  buildSandboxCluster,
  getClusterSource,
} from '../../diagrams/cluster/model/sandboxCluster.ts';
import type { ClusterModel, MessageMotion } from '../../diagrams/cluster/types.ts';
import { useRenderClock, useSession, useSessionPart } from '../../hooks/useSession.ts';
import { useTransitionFrame } from '../../hooks/useTransition.ts';
import { createProgressAtTime } from './messageProgress.ts';

/**
 * Returns the model of the sandbox's cluster diagram, and the slot that it shows. During an
 * animated step, the model lags behind the run, so that a server's card changes only when the
 * message arrives.
 * @param isBrief whether to de-emphasize messages that no longer matter, as the sandbox does while
 *   the Details panel is closed
 */
export function useClusterModel(isBrief: boolean): { model: ClusterModel; slot: number } {
  const source = useSession(useShallow((state) => getClusterSource(state, isBrief)));
  const { phase, snapshot } = useTransitionFrame();
  const eventIndex = phase?.kind === 'arriving' ? phase.from : (phase?.to ?? source.eventIndex);
  const model = useMemo(
    () => buildSandboxCluster({ ...source, snapshot, eventIndex }),
    [source, snapshot, eventIndex],
  );
  return { model, slot: source.slot };
}

/**
 * The position at which a message's dot starts, as a fraction of its arrow. It is far enough from
 * the sender to show which way the message is going.
 */
const START = 0.16;
/**
 * While the run is paused, a message's dot waits on its arrow just before the middle of its label.
 * This is the distance between the two, as a fraction of the arrow. Playback pauses just as
 * messages are sent, so the dot would otherwise be at the sender.
 */
const STOP_OFFSET = 0.06;

/**
 * Returns the `MessageMotion` that moves a dot along each arrow of the cluster diagram. The dots
 * follow the animated step if one is in progress, and otherwise the playback clock.
 */
export function useMessageMotion(): MessageMotion {
  const { eventAt, snapshotAt } = useSessionPart('record');
  const { transition } = useSessionPart('lessonPlayer');
  const clock = useRenderClock();
  const { phase, snapshot } = useTransitionFrame();
  const eventIndex = useSession((state) => state.eventIndex);
  const messages = useSession((state) => state.trace.messages);
  const isPlaying = useSession((state) => state.playing);
  // When playback resumes, the dots that were waiting continue from where they are.
  const lastStop = useRef(eventIndex);
  if (!isPlaying || eventIndex < lastStop.current) lastStop.current = eventIndex;
  return useMemo((): MessageMotion => {
    function findPosition(
      id: number,
      rest: number,
      { world }: Snapshot,
      at: number,
      now: Micros = world.now,
    ): number | null {
      const envelope = findEnvelope(world, id);
      if (!envelope) return null;
      const hasWaited = (messages[id - 1]?.sentEventIndex ?? 0) <= lastStop.current;
      const toPosition = interpolateNumber(hasWaited ? rest - STOP_OFFSET : START, 1);
      return toPosition(createProgressAtTime(envelope, world, at, eventAt)(now));
    }
    if (!phase)
      return {
        moves: 'dot',
        isStill: !isPlaying,
        getProgress: (id, rest) =>
          findPosition(id, rest, snapshot, eventIndex, clock.now()) ?? rest,
        subscribe: (onFrame) => clock.subscribe(onFrame),
      };

    const before = snapshotAt(phase.from) ?? snapshot;
    const after = snapshotAt(phase.to) ?? snapshot;
    return {
      moves: 'dot',
      getProgress(id, rest) {
        const now = transition.getState();
        // Until the next render, the dots stay where this phase left them.
        const t = getCurrentPhase(now) === phase ? getPhaseProgress(now) : 1;
        const start = findPosition(id, rest, before, phase.from);
        const arrives = messages[id - 1]?.fate === 'received';
        const end = findPosition(id, rest, after, phase.to) ?? (arrives ? 1 : rest);
        const hasMoved = phase.kind === 'leaving' && start !== null;
        return hasMoved ? end : interpolateNumber(start ?? 0, end)(t);
      },
      subscribe: transition.subscribe,
    };
  }, [phase, isPlaying, snapshot, eventIndex, messages, eventAt, snapshotAt, clock, transition]);
}
