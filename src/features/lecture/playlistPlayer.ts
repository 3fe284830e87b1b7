import type { StoreApi } from 'zustand/vanilla';
import type { Scenario } from '../../scenario/format';
import type { LessonPlayer } from '../../session/lessonPlayer';
import type { Session } from '../../session/session';

/** A playlist slide whose scenario has been loaded. */
export interface LoadedSlide {
  readonly scenario: Scenario;
  /** Null unless the scenario is bundled and unmodified. */
  readonly id: string | null;
  /** 0-based. */
  readonly beat: number;
  /** Speaker notes that replace the scenario's own. */
  readonly notes?: string;
}

/** The slides of a lecture: one whole lesson, or a selection from several. */
export interface LoadedPlaylist {
  readonly title: string;
  readonly beats: readonly LoadedSlide[];
}

/** The text of the playlist file and the index of the current slide. */
export interface SavedPlaylist {
  readonly file: string;
  readonly at: number;
}

export interface ActivePlaylist extends LoadedPlaylist, SavedPlaylist {}

export type PlaylistStore = StoreApi<ActivePlaylist | null>;

/** Matches any version of the format. */
export const looksLikePlaylist = (text: string): boolean =>
  /"format"\s*:\s*"paxoscope-order/.test(text);

/**
 * Wraps the session's lesson player so that it follows the playlist, if there is one. Opening
 * anything else ends the playlist.
 */
export function createPlaylistPlayer(session: Session, playlist: PlaylistStore): LessonPlayer {
  const { lessonPlayer, store, notices } = session;
  let isOpening = false;

  store.subscribe(({ scenario, lesson, work }, before) => {
    const current = playlist.getState();
    if (!current || isOpening || work || lesson === before.lesson) return;
    const isInPlaylist = current.beats.some((one) => one.scenario === scenario);
    const at = isInPlaylist ? nearest(current, scenario, lesson.slide) : null;
    if (at !== current.at) playlist.setState(at === null ? null : { ...current, at }, true);
  });

  function goTo(current: ActivePlaylist, wanted: number): void {
    const at = Math.max(0, Math.min(wanted, current.beats.length - 1));
    const { scenario, id, beat: slide } = current.beats[at] as LoadedSlide;
    playlist.setState({ ...current, at }, true);
    isOpening = true;
    if (store.getState().scenario !== scenario) session.open(scenario, id);
    lessonPlayer.goToSlide(slide);
    isOpening = false;
  }

  /** Whether the adjacent playlist slide is also the adjacent slide of the current lesson. */
  function follows({ beats: slides, at }: ActivePlaylist, by: 1 | -1): boolean {
    const { scenario, lesson } = store.getState();
    const other = slides[at + by];
    return other?.scenario === scenario && other.beat === lesson.slide + by;
  }

  /**
   * True while the lesson must finish before the playlist moves on: during a transition, in a
   * what-if, or after its last slide.
   */
  function isBusy(): boolean {
    const { leftAtSlide, slide, slides } = store.getState().lesson;
    return (
      lessonPlayer.eventProgress.getState() < 1 ||
      leftAtSlide !== null ||
      (slide === slides - 1 && slide >= 0 && !lessonPlayer.isOver())
    );
  }

  const playlistPlayer: LessonPlayer = {
    ...lessonPlayer,
    next() {
      const current = playlist.getState();
      if (!current || isBusy() || follows(current, 1)) lessonPlayer.next();
      else if (current.at < current.beats.length - 1) goTo(current, current.at + 1);
      else notices.showToast('This was the last slide.');
    },
    back() {
      const current = playlist.getState();
      const { leftAtSlide, question, isAtSlideStart } = store.getState().lesson;
      const isWithin = leftAtSlide !== null || question !== null || !isAtSlideStart;
      if (!current || isWithin || follows(current, -1)) lessonPlayer.back();
      else goTo(current, current.at - 1);
    },
    goToSlide(slide) {
      const current = playlist.getState();
      if (current) goTo(current, slide);
      else lessonPlayer.goToSlide(slide);
    },
    isOver() {
      const current = playlist.getState();
      if (!current) return lessonPlayer.isOver();
      return current.at === current.beats.length - 1 && !isBusy();
    },
    toggleAutoplay: () => lessonPlayer.toggleAutoplay(playlistPlayer),
  };
  return playlistPlayer;
}

/** The playlist index for a lesson slide. Picks the nearest, because a slide may appear twice. */
function nearest({ beats: slides, at }: ActivePlaylist, scenario: Scenario, slide: number): number {
  const indexes = slides.flatMap((one, i) =>
    one.scenario === scenario && one.beat === slide ? [i] : [],
  );
  return indexes.sort((a, b) => Math.abs(a - at) - Math.abs(b - at))[0] ?? at;
}
