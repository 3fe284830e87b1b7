import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Scenario } from '../../scenario/format/index.ts';
import type { SessionState } from '../state/state.ts';
import type { PlaylistSituation } from './lessonMoves.ts';
import { countFigureSteps, getRunSlideAt, isRunSlide, type LoadedSlide } from './playlistSlides.ts';
import type { SavedPlaylist } from './savedPlaylist.ts';

/** The slides of a lecture: one whole lesson, or a selection from several. */
export interface LoadedPlaylist {
  readonly title: string;
  readonly slides: readonly LoadedSlide[];
}

export interface ActivePlaylist extends LoadedPlaylist, SavedPlaylist {
  /**
   * The id of the course lesson or of the introductory tour, if this playlist is that lesson's or
   * tour's own slide deck.
   */
  readonly lesson?: string;
  /**
   * Set if an embed shows only part of a playlist. It holds the full playlist, and the index there
   * of the excerpt's first slide.
   */
  readonly excerptOf?: { readonly deck: ActivePlaylist | null; readonly offset: number };
}

export type PlaylistStore = StoreApi<ActivePlaylist | null>;

/** Whether the text looks like a playlist file, in any version of the format. */
export const looksLikePlaylist = (text: string): boolean =>
  /"format"\s*:\s*"paxoscope-order/.test(text);

/**
 * True while the run is still being simulated up to the current slide. Until then the session shows
 * an earlier slide, which the playlist may have left out.
 */
export function isSlidePending(playlist: ActivePlaylist, { work, lesson }: SessionState): boolean {
  const slide = playlist.slides[playlist.at];
  return work !== null && isRunSlide(slide) && slide.index !== lesson.slide;
}

export const hasFollowingSlide = (playlist: ActivePlaylist | null): boolean =>
  playlist !== null && playlist.at < playlist.slides.length - 1;

/** Returns how many steps the current slide's figure has been advanced by *Next*. */
export const getFigureStep = (playlist: ActivePlaylist | null): number =>
  Math.min(playlist?.figureStep ?? 0, countFigureSteps(playlist?.slides[playlist.at]));

export function getPlaylistSituation(
  playlist: ActivePlaylist | null,
  state: SessionState,
): PlaylistSituation | null {
  if (!playlist) return null;
  const { slides, at } = playlist;
  function continuesRun(by: 1 | -1): boolean {
    const other = slides[at + by];
    return (
      isRunSlide(other) &&
      other.scenario === state.scenario &&
      other.index === state.lesson.slide + by
    );
  }
  return {
    at,
    length: slides.length,
    showsRun: isRunSlide(slides[at]) && !isSlidePending(playlist, state),
    figure: { step: getFigureStep(playlist), steps: countFigureSteps(slides[at]) },
    continuesRun: { next: continuesRun(1), back: continuesRun(-1) },
  };
}

/** Keeps the playlist's current slide in sync with the session's position in the run. */
export interface PlaylistCursor {
  readonly playlist: PlaylistStore;
  /**
   * Makes the playlist follow the open scenario. From then on, opening a scenario by any means
   * other than going to a slide of the playlist replaces the playlist.
   * @param findDeck returns the playlist in which a scenario is presented, if it has one
   */
  followDecks(findDeck: (scenario: Scenario, id: string | null) => ActivePlaylist | null): void;
  goTo(at: number, figureStep?: number): void;
  showFigureStep(step: number): void;
}

export function createPlaylistCursor(
  store: StoreApi<SessionState>,
  open: (scenario: Scenario, id: string | null) => void,
  goToRunSlide: (slide: number) => void,
): PlaylistCursor {
  const playlist = createStore<ActivePlaylist | null>(() => null);
  let isOpening = false;
  return {
    playlist,
    followDecks(findDeck) {
      const enterDeck = ({ scenario, scenarioId }: SessionState): void =>
        playlist.setState(findDeck(scenario, scenarioId), true);
      enterDeck(store.getState());
      store.subscribe((state, before) => {
        if (isOpening) return;
        const current = playlist.getState();
        if (state.scenario !== before.scenario) enterDeck(state);
        else if (current && !state.work && state.lesson !== before.lesson) {
          const at = findCurrentIndex(current, state);
          if (at !== current.at) playlist.setState({ ...current, at }, true);
        }
      });
    },
    showFigureStep: (figureStep) =>
      playlist.setState((current) => current && { ...current, figureStep }, true),
    goTo(wanted, figureStep = 0) {
      const current = playlist.getState();
      if (!current) return;
      const at = Math.max(0, Math.min(wanted, current.slides.length - 1));
      playlist.setState({ ...current, at, figureStep }, true);
      const slide = getRunSlideAt(current.slides, at);
      if (!slide) return;
      isOpening = true;
      try {
        if (store.getState().scenario !== slide.scenario) open(slide.scenario, slide.id);
        goToRunSlide(slide.index);
      } finally {
        isOpening = false;
      }
    },
  };
}

/**
 * Returns the index of the playlist slide that matches the session's position. It picks the match
 * nearest to the current index, because a slide may appear twice. A text slide remains current
 * until the run that is open behind it moves.
 */
function findCurrentIndex({ slides, at }: ActivePlaylist, state: SessionState): number {
  const { scenario, lesson } = state;
  const isShown = (slide: LoadedSlide | undefined) =>
    isRunSlide(slide) && slide.scenario === scenario && slide.index === lesson.slide;
  if (lesson.isAtSlideStart && !lesson.question && isShown(getRunSlideAt(slides, at))) return at;
  const indexes = slides.flatMap((slide, i) => (isShown(slide) ? [i] : []));
  return indexes.sort((a, b) => Math.abs(a - at) - Math.abs(b - at))[0] ?? at;
}
