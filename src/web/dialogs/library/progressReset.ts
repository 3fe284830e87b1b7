import {
  parseProgress,
  readProgressText,
  resetProgress,
  restoreProgress,
} from '../../services/course/courseProgress';
import { storedPlaylistToContinue } from '../../services/course/playlistProgress';
import {
  forgetSolvedPuzzles,
  markSolved,
  parseSolvedIds,
  storedSolvedIds,
} from '../../services/puzzles/solvedPuzzles';
import { createStoredText } from '../../services/storage';

/** What the last reset erased, in three lines: the course, the puzzles and the playlist to continue. */
export const erasedProgress = createStoredText('progress.erased');

export function eraseProgress(): void {
  const lines = [readProgressText(), storedSolvedIds.read(), storedPlaylistToContinue.read()];
  // The second click of a double click must not replace what the first one erased.
  if (!lines.some(Boolean)) return;
  // Erasing comes first, since it makes room in a full storage.
  forgetSolvedPuzzles();
  resetProgress();
  erasedProgress.write(lines.join('\n'));
}

export function undoErasingProgress(): void {
  const [course = '', puzzles = '', playlist = ''] = erasedProgress.read().split('\n');
  erasedProgress.write('');
  // A lesson or playlist that was presented since remains the one to continue.
  if (!storedPlaylistToContinue.read() && !readProgressText())
    storedPlaylistToContinue.write(playlist);
  restoreProgress(parseProgress(course));
  for (const id of parseSolvedIds(puzzles)) markSolved(id);
}
