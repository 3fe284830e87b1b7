import type { LoadedPlaylist } from '#engine/session/lesson/playlistPlayer';
import type {
  MessageFromPresentation,
  MessageFromSpeaker,
  PresentationStatus,
} from './speakerMessages.ts';

/** The speaker window's knowledge of its presentation window. */
export interface SpeakerConnection {
  readonly stage: string | null;
  readonly heardAt: number;
  readonly programme: LoadedPlaylist | null;
  readonly standing: PresentationStatus | null;
  /** The presentation's window has gone to another screen. */
  readonly isAway?: boolean;
}

export const NO_CONNECTION: SpeakerConnection = {
  stage: null,
  heardAt: 0,
  programme: null,
  standing: null,
};

/**
 * The presentation replies every second, even while hidden, so this much silence means that it is
 * gone.
 */
export const CONNECTION_TIMEOUT_MS = 3500;

export const isConnectionLost = (
  { stage: presentationId, heardAt }: SpeakerConnection,
  now: number,
): boolean => presentationId === null || now - heardAt > CONNECTION_TIMEOUT_MS;

/** Why the speaker window does not follow the presentation; null while it does. */
export function describeAbsence(connection: SpeakerConnection, now: number): string | null {
  if (!isConnectionLost(connection, now)) return null;
  return connection.isAway
    ? `Waiting for you to go back to slide ${(connection.standing?.at ?? 0) + 1}`
    : 'Looking for the presentation …';
}

/** Stays with one presentation while it responds, and ignores messages from others. */
export function applyPresentationMessage(
  connection: SpeakerConnection,
  message: MessageFromPresentation,
  now: number,
): SpeakerConnection {
  if (message.stage !== connection.stage && !isConnectionLost(connection, now)) return connection;
  if ('leaves' in message) return { ...connection, stage: null, isAway: message.isAway === true };
  const { stage: presentationId, standing } = message;
  // A different presentation may have a different playlist, so it must be requested again.
  const known = presentationId === connection.stage ? connection.programme : null;
  return { stage: presentationId, standing, heardAt: now, programme: message.programme ?? known };
}

/** Sent every second. Asks for a sign of life, and for the playlist if that is unknown. */
export function createPing(connection: SpeakerConnection, now: number): MessageFromSpeaker {
  if (isConnectionLost(connection, now)) return { to: null, asks: 'programme' };
  return connection.programme
    ? { to: connection.stage }
    : { to: connection.stage, asks: 'programme' };
}
