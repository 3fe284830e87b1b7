import type { LoadedPlaylist } from '#engine/session/lesson/playlistPlayer';
import type {
  MessageFromPresentation,
  MessageFromSpeaker,
  PresentationStatus,
} from './speakerMessages.ts';

/** What the speaker window knows about the presentation window that it follows. */
export interface SpeakerConnection {
  readonly stage: string | null;
  readonly heardAt: number;
  readonly programme: LoadedPlaylist | null;
  readonly standing: PresentationStatus | null;
  /**
   * Whether the presentation window has switched to another screen of the app, from which it may
   * return.
   */
  readonly isAway?: boolean;
}

export const NO_CONNECTION: SpeakerConnection = {
  stage: null,
  heardAt: 0,
  programme: null,
  standing: null,
};

/**
 * How long the presentation window may be silent before the speaker window considers it gone. It
 * normally replies every second, even while hidden.
 */
export const CONNECTION_TIMEOUT_MS = 3500;

export const isConnectionLost = (
  { stage: presentationId, heardAt }: SpeakerConnection,
  now: number,
): boolean => presentationId === null || now - heardAt > CONNECTION_TIMEOUT_MS;

/**
 * Returns the notice to show while the speaker window has no connection to the presentation, or
 * null while it is connected.
 */
export function describeAbsence(connection: SpeakerConnection, now: number): string | null {
  if (!isConnectionLost(connection, now)) return null;
  return connection.isAway
    ? `Waiting for you to go back to slide ${(connection.standing?.at ?? 0) + 1}`
    : 'Looking for the presentation …';
}

/**
 * Returns the speaker window's connection state after a message from a presentation window. While
 * one presentation keeps responding, messages from any other are ignored.
 */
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

/**
 * Creates the ping that the speaker window sends every second to check that the presentation is
 * still there. The ping also requests the playlist if the speaker window does not have it.
 */
export function createPing(connection: SpeakerConnection, now: number): MessageFromSpeaker {
  if (isConnectionLost(connection, now)) return { to: null, asks: 'programme' };
  return connection.programme
    ? { to: connection.stage }
    : { to: connection.stage, asks: 'programme' };
}
