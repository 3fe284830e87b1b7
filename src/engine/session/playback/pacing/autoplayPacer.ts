import type { Micros } from '#simulator/time';
import type { Branch } from '../../../history/branch.ts';
import type { CaptionTopic, SessionState } from '../../state/state.ts';
import { type BusyPacer, createBusyPacer } from './busyPacer.ts';
import { createLegPlayer } from './legPlayer.ts';
import type { Pacer } from './pacer.ts';
import { createRunPacer } from './runPacer.ts';

/**
 * The factor by which playback slows while the user hovers over a message, so that the message can
 * be clicked.
 */
const HOVER_SPEED_FACTOR = 0.15;
/**
 * How much playback slows while the pointer moves among the messages, and for how long after it
 * stops moving.
 */
const AIMING = { speedFactor: 0.3, ms: 500 };

/**
 * Controls how fast automatic playback advances. It delegates to either the ordinary pacer or the
 * one for *Keep sending*, and slows down while the user is aiming at a message.
 */
export interface AutoplayPacer extends Omit<BusyPacer, 'getTarget'> {
  noteAiming(): void;
  /**
   * Returns the virtual time to advance to after `elapsedMs` of real time, or null if the clock
   * should not advance.
   */
  getTarget(now: Micros, elapsedMs: number): Micros | null;
}

export function createAutoplayPacer(
  getBranch: () => Branch,
  getState: () => SessionState,
  pacesStops: () => boolean,
  getCaption: (topic?: CaptionTopic) => string,
): AutoplayPacer {
  const legs = createLegPlayer(getBranch, getCaption);
  const ordinary = createRunPacer(getBranch, getState, legs, pacesStops, getCaption);
  const busy = createBusyPacer(getBranch, getState, legs);
  const getPacer = (): Pacer => (getState().keepsSending ? busy : ordinary);
  let aimingMs = 0;

  function isPointedAt(): boolean {
    const { hover } = getState();
    const { wires } = getBranch().snapshot.world;
    return hover?.kind === 'message' && wires.some(({ id }) => id === hover.id);
  }

  return {
    reset(goesOn) {
      aimingMs = 0;
      getPacer().reset(goesOn);
    },
    noteAiming() {
      aimingMs = AIMING.ms;
    },
    getTarget(now, elapsedMs) {
      const isPointing = isPointedAt();
      const factor =
        (aimingMs > 0 ? AIMING.speedFactor : 1) * (isPointing ? HOVER_SPEED_FACTOR : 1);
      aimingMs -= elapsedMs;
      const frame = { readingMs: elapsedMs, travelMs: elapsedMs * factor, isPointing };
      return getPacer().getTarget(now, frame);
    },
    noteEvent: () => getPacer().noteEvent(),
    getTopic: () => getPacer().getTopic(),
    isOver: () => getPacer().isOver(),
    isIdle: () => getPacer().isIdle(),
    admitsRequests: busy.admitsRequests,
    noteRequests: busy.noteRequests,
    goToNextStop: busy.goToNextStop,
    goToPreviousStop: busy.goToPreviousStop,
  };
}
