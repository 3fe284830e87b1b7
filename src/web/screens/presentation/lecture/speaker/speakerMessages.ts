import type { Snapshot } from '#engine/scenario/run';
import type { LoadedPlaylist } from '#engine/session/lesson/playlistPlayer';
import type { SpeakerCommandId } from '../../../../services/commands/presentationCommands.ts';

/**
 * The current position in a lecture. The speaker window replays the same lessons, so it can draw
 * the diagrams itself.
 */
export interface PresentationStatus {
  /** The index in the playlist. */
  readonly at: number;
  readonly figureStep?: number;
  /** The script step of the question being shown, or null. */
  readonly asked: number | null;
  readonly isBlank: boolean;
  /** During a what-if: its snapshot and the actions that led to it. */
  readonly whatIf: {
    readonly snapshot: Snapshot;
    readonly done: readonly string[];
  } | null;
}

/**
 * Sent by the presentation window. `stage` is its id, which distinguishes it from a duplicated tab.
 */
export type MessageFromPresentation = { readonly stage: string } & (
  | { readonly standing: PresentationStatus; readonly programme?: LoadedPlaylist }
  /** `isAway` means that the page shows another screen, from which it can return. */
  | { readonly leaves: true; readonly isAway?: boolean }
);

/** Sent by the speaker window to one presentation, or to any if `to` is null. */
export interface MessageFromSpeaker {
  readonly to: string | null;
  readonly asks?: 'programme';
  readonly does?: SpeakerCommandId | { readonly goTo: number };
}
