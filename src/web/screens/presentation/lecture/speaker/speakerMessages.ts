import type { Snapshot } from '#engine/scenario/run';
import type { LoadedPlaylist } from '#engine/session/lesson/playlistPlayer';
import type { SpeakerCommandId } from '../../../../services/commands/presentationCommands.ts';

/**
 * The current position in a lecture. The speaker window replays the same lessons, so it can draw
 * the diagrams itself.
 */
export interface PresentationStatus {
  /** The index of the current slide in the playlist. */
  readonly at: number;
  readonly figureStep?: number;
  /**
   * The quiz question that is being shown, identified by its step in the scenario's script, or null
   * if there is none.
   */
  readonly asked: number | null;
  readonly isBlank: boolean;
  /**
   * If the presenter has deviated from the lesson, the resulting snapshot and descriptions of their
   * actions. Otherwise it is null.
   */
  readonly whatIf: {
    readonly snapshot: Snapshot;
    readonly done: readonly string[];
  } | null;
}

/**
 * A message from the presentation window to the speaker window. `stage` is the sender's id, which
 * distinguishes it from a duplicated tab.
 */
export type MessageFromPresentation = { readonly stage: string } & (
  | { readonly standing: PresentationStatus; readonly programme?: LoadedPlaylist }
  /**
   * The presentation is closing. `isAway` means that its window has only switched to another screen
   * of the app, and may return.
   */
  | { readonly leaves: true; readonly isAway?: boolean }
);

/** Sent by the speaker window to one presentation, or to any if `to` is null. */
export interface MessageFromSpeaker {
  readonly to: string | null;
  readonly asks?: 'programme';
  readonly does?: SpeakerCommandId | { readonly goTo: number };
}
