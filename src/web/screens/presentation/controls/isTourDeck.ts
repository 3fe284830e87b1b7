import { isTourScenario } from '#engine/scenario/course/tour';
import type { ActivePlaylist } from '#engine/session/lesson/playlistPlayer';

/** Whether the playlist is the tour, or the part of it that an embed shows. */
export const isTourDeck = (playlist: ActivePlaylist | null): boolean =>
  isTourScenario((playlist?.excerptOf?.deck ?? playlist)?.lesson);
