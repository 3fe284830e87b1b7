import {
  parseProgress,
  readProgressText,
  resetProgress,
  restoreProgress,
} from '../../services/course/courseProgress.ts';
import {
  erasedProgress,
  storedPlaylistToContinue,
} from '../../services/course/playlistProgress.ts';
import {
  forgetSolvedPuzzles,
  markSolved,
  parseSolvedIds,
  storedSolvedIds,
} from '../../services/puzzles/solvedPuzzles.ts';

export function eraseProgress(): void {
  // Restore any earlier reset first, so that *Undo reset* brings back what all resets have erased.
  undoErasingProgress();
  const lines = [readProgressText(), storedSolvedIds.read(), storedPlaylistToContinue.read()];
  if (!lines.some(Boolean)) return;
  // Erase before writing the backup, because that frees space if the storage is full.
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
