import type { PhraseOrString } from '../../paxos/phrase';
import type { ClusterCall, ClusterEvent } from '../../protocol-api/world';
import type { UntimedEvent } from '../../sim/events';
import { getManualEventTime } from '../../sim/manualEventTime';
import type { HistoryPoint, NewBranchOptions } from '../branches/branchManager';
import type { PlaybackControls } from '../playback/playback';
import type { SessionCore } from '../sessionCore';

export interface UserActions {
  /**
   * Performs the action now, forking if the cursor is in the past. The description is shown in a
   * toast.
   */
  perform(untimedEvent: UntimedEvent<ClusterCall>, description: PhraseOrString): boolean;
  /** A reference to this point of the current branch, for use with `applyAsBranch`. */
  placeAt(eventIndex: number): HistoryPoint;
  /**
   * Applies the events as one undoable action on a new branch, and puts the cursor before them.
   * Returns false if they are impossible.
   */
  applyAsBranch(place: HistoryPoint, trial: NewBranchOptions, description: PhraseOrString): boolean;
  undo(): void;
  redo(): void;
}

const PLAYED_FAULTS: readonly string[] = ['crash', 'pause', 'partition', 'cut', 'deaf'];

export function createUserActions(
  cursor: SessionCore,
  { play, autoplay }: Pick<PlaybackControls, 'play' | 'autoplay'>,
): UserActions {
  const { store, clock, branch, branchManager, publishMove, showToast } = cursor;
  return {
    perform(untimedEvent, description) {
      if (store.getState().work) {
        showToast('The page is still busy. Stop the current operation first.');
        return false;
      }
      // A new run waits like one at rest, but a request or proposal decides for itself whether to play.
      const isFirstFault =
        store.getState().captionTopic === 'newRun' && PLAYED_FAULTS.includes(untimedEvent.type);
      const at = Math.max(
        getManualEventTime(branch().snapshot.world, untimedEvent),
        Math.floor(clock.now()),
      );
      const error = branchManager.act({ ...untimedEvent, at } as ClusterEvent, description);
      if (error !== null) {
        showToast(`That cannot be done now: ${error}.`);
        return false;
      }
      // Any selection but a server would keep the panels on an earlier slot.
      if (untimedEvent.type === 'call' && store.getState().selection?.kind !== 'server')
        store.setState({ selection: null });
      publishMove();
      showToast(description, true);
      if (store.getState().autoplay || isFirstFault) autoplay();
      else if (store.getState().playing) play();
      return true;
    },
    placeAt: branchManager.placeAt,
    applyAsBranch(place, trial, description) {
      cursor.pause();
      const error = branchManager.applyAsBranch(place, trial, description);
      publishMove();
      if (error === null) showToast(description, true);
      else showToast(`That cannot be shown: ${error}.`);
      return error === null;
    },
    undo() {
      if (!branchManager.undo()) return;
      if (store.getState().autoplay) cursor.pause();
      publishMove();
      showToast('Undone.');
    },
    redo() {
      if (!branchManager.redo()) return;
      if (store.getState().autoplay) cursor.pause();
      publishMove();
    },
  };
}
