import { isTourScenario } from '#engine/scenario/course/tour';
import type { ActivePlaylist } from '#engine/session/lesson/playlistPlayer';

/** Whether the playlist is the introductory tour, or an embedded excerpt of it. */
export const isTourDeck = (playlist: ActivePlaylist | null): boolean =>
  isTourScenario((playlist?.excerptOf?.deck ?? playlist)?.lesson);
