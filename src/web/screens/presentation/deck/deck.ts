import { getQuestionsToAsk, type QuizQuestion } from '#engine/history/questions';
import { runGeneratorToEnd } from '#engine/scenario/sharing/replay';
import type { LoadedPlaylist } from '#engine/session/lesson/playlistPlayer';
import {
  countFigureSteps,
  getScenarioSlides,
  isRunSlide,
  type LoadedSlide,
} from '#engine/session/lesson/playlistSlides';
import { getPresentedPlaylist } from '../../../services/course/playlists.ts';
import { hasWrittenSlides } from '../../../services/drafts/editedLesson.ts';
import { getDraftTitle, startLessonRecording } from '../../../services/drafts/recordDraft.ts';
import type { PageSession } from '../../../services/pageSession.ts';
import { getQuestionsAfterSlide, isLastOfRun } from '../lecture/slideExtras.ts';
import { isStopSlide, listRunStops, type StopSlide } from './runStops.ts';
import { describeRange, type SlideRange } from './slideRange.ts';

export type DeckSlide = LoadedSlide | StopSlide;

/** What *Overview*, *Handout* and *Save slides* show: a lesson's slides, or a run's stops. */
export interface Deck {
  readonly title: string;
  readonly slides: readonly DeckSlide[];
  /** Null for a run's stops, which have no questions, exercises or notes. */
  readonly playlist: LoadedPlaylist | null;
}

/**
 * What *Present* shows. Stops take time to find, so a run gets only its first `maxStops`, and
 * `findRunStops` gives the rest.
 */
export function getDeck(page: PageSession, maxStops = 0): Deck {
  const playlist = hasWrittenSlides(page) ? recordDraft(page) : getPresentedPlaylist(page);
  if (playlist.slides.length > 0) return { ...playlist, playlist };
  const slides: StopSlide[] = [];
  if (maxStops > 0)
    for (const stop of listRunStops(page)) if (slides.push(stop) === maxStops) break;
  return { title: getDraftTitle(page, page.draft.getState()), playlist: null, slides };
}

function recordDraft(page: PageSession): LoadedPlaylist {
  const { scenario } = runGeneratorToEnd(startLessonRecording(page, page.draft.getState()));
  return { title: scenario.title, slides: getScenarioSlides(scenario, null) };
}

/** What one press of Next shows. */
export interface DeckPage {
  readonly slide: DeckSlide;
  /** The slide's index in the deck, or -1 for the title. */
  readonly at: number;
  /** Of a figure. */
  readonly step: number;
  readonly question: QuizQuestion | null;
  /** The questions that the page before has asked, whose answers this one gives. */
  readonly answered: readonly QuizQuestion[];
}

/** Which questions get a page: none, the starred ones, or also those of *Quiz me*. */
export type QuestionChoice = 'none' | 'starred' | 'all';

/** The title, unless the first slide has it, and then a page for each press of Next. */
export function getDeckPages(
  { title, slides, playlist }: Deck,
  choice: QuestionChoice,
  range: SlideRange,
): DeckPage[] {
  function getAsked(at: number): readonly QuizQuestion[] {
    const slide = playlist?.slides[at];
    if (!playlist || !isRunSlide(slide) || choice === 'none') return [];
    const asked = getQuestionsToAsk(slide.scenario, choice === 'all');
    return getQuestionsAfterSlide(playlist, at).filter((question) => asked.includes(question));
  }
  function getPages(slide: DeckSlide, at: number): DeckPage[] {
    const endsRun = (index: number): boolean => isLastOfRun(playlist?.slides[index]);
    const answered = endsRun(at - 1) ? [] : getAsked(at - 1);
    const page = { slide, at, step: 0, question: null, answered };
    const length = isStopSlide(slide) ? 1 : countFigureSteps(slide) + 1;
    const asked = getAsked(at);
    return [
      ...Array.from({ length }, (_, step) => ({ ...page, step })),
      ...asked.map((question) => ({ ...page, question })),
      // No slide follows to answer a run's last questions, so its last slide returns with the answers.
      ...(asked.length > 0 && endsRun(at) ? [{ ...page, answered: asked }] : []),
    ];
  }
  const first = playlist?.slides[0];
  const hasTitle = !isRunSlide(first) && first?.kind === 'title' && title.endsWith(first.heading);
  const titleSlide: DeckSlide = {
    kind: 'title',
    heading: title,
    text: describeRange(range, slides.length),
  };
  return [
    ...(hasTitle ? [] : getPages(titleSlide, -1)),
    ...slides
      .slice(range.from - 1, range.to)
      .flatMap((one, i) => getPages(one, range.from - 1 + i)),
  ];
}

/** The questions that *Present* asks. */
export const getPresentedQuestions = ({ store }: PageSession): QuestionChoice =>
  store.getState().preferences.quizMe ? 'all' : 'starred';
