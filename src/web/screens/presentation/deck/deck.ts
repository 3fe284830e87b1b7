import { getQuestionsToAsk, type QuizQuestion } from '#engine/history/questions';
import { runGeneratorToEnd } from '#engine/scenario/sharing/replay';
import type { LoadedPlaylist } from '#engine/session/lesson/playlistPlayer';
import {
  countFigureSteps,
  getScenarioSlides,
  isRunSlide,
  type LoadedSlide,
} from '#engine/session/lesson/playlistSlides';
import { getPresentedPlaylist } from '../../../services/course/playlists';
import { hasWrittenSlides } from '../../../services/drafts/editedLesson';
import { getDraftTitle, startLessonRecording } from '../../../services/drafts/recordDraft';
import type { PageSession } from '../../../services/pageSession';
import { getQuestionsAfterSlide } from '../lecture/slideExtras';
import { getRunStops, isStopSlide, MAX_STOPS, type StopSlide } from './runStops';

export type DeckSlide = LoadedSlide | StopSlide;

/** What *Overview*, *Handout* and *Save slides* show: a lesson's slides, or a run's stops. */
export interface Deck {
  readonly title: string;
  readonly slides: readonly DeckSlide[];
  /** Null for a run's stops, which have no questions, exercises or notes. */
  readonly playlist: LoadedPlaylist | null;
  /** Whether the run has more stops than these. */
  readonly isPartial: boolean;
}

export const PARTIAL_NOTE = `This run is long, so the slides are ${MAX_STOPS} of its stops, with the current one.`;

/** What *Present* shows. It does not wait for anything, because the browser's Print command cannot. */
export function getDeck(page: PageSession): Deck {
  const playlist = hasWrittenSlides(page) ? recordDraft(page) : getPresentedPlaylist(page);
  if (playlist.slides.length > 0) return { ...playlist, playlist, isPartial: false };
  const title = getDraftTitle(page, page.draft.getState());
  return { title, playlist: null, ...getRunStops(page) };
}

function recordDraft(page: PageSession): LoadedPlaylist {
  const { scenario } = runGeneratorToEnd(startLessonRecording(page, page.draft.getState()));
  return { title: scenario.title, slides: getScenarioSlides(scenario, null) };
}

/** What one press of Next shows. */
export interface DeckPage {
  readonly slide: DeckSlide;
  /** The slide's index in the deck. */
  readonly at: number;
  /** Of a figure. */
  readonly step: number;
  readonly question: QuizQuestion | null;
  /** The questions that the page before has asked, whose answers this one gives. */
  readonly answered: readonly QuizQuestion[];
}

/** Which questions get a page: none, the starred ones, or also those of *Quiz me*. */
export type QuestionChoice = 'none' | 'starred' | 'all';

export function getDeckPages({ slides, playlist }: Deck, choice: QuestionChoice): DeckPage[] {
  function getAsked(at: number): readonly QuizQuestion[] {
    const slide = playlist?.slides[at];
    if (!playlist || !isRunSlide(slide) || choice === 'none') return [];
    const asked = getQuestionsToAsk(slide.scenario, choice === 'all');
    return getQuestionsAfterSlide(playlist, at).filter((question) => asked.includes(question));
  }
  return slides.flatMap((slide, at): DeckPage[] => {
    const page = { slide, at, step: 0, question: null, answered: getAsked(at - 1) };
    const length = isStopSlide(slide) ? 1 : countFigureSteps(slide) + 1;
    return [
      ...Array.from({ length }, (_, step) => ({ ...page, step })),
      ...getAsked(at).map((question) => ({ ...page, question })),
    ];
  });
}

/** The questions that *Present* asks. */
export const getPresentedQuestions = ({ store }: PageSession): QuestionChoice =>
  store.getState().preferences.quizMe ? 'all' : 'starred';
