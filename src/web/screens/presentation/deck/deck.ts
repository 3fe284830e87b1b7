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

/**
 * The slides that *Overview*, *Handout* and *Save slides* work with. They are a lesson's slides or,
 * for a run without a lesson, one slide for each point at which *Next* pauses.
 */
export interface Deck {
  readonly title: string;
  readonly slides: readonly DeckSlide[];
  /**
   * The lesson's playlist. It is null for slides generated from a plain run, which have no
   * questions, exercises or notes.
   */
  readonly playlist: LoadedPlaylist | null;
}

/**
 * Returns the deck that the *Present* screen shows. For a run without a lesson, finding the slides
 * is slow, so this returns only the first `maxStops`. Use `findRunStops` to get them all.
 */
export function getDeck(page: PageSession, maxStops = 0): Deck {
  const playlist = hasWrittenSlides(page) ? recordDraft(page) : getPresentedPlaylist(page);
  if (playlist.slides.length > 0) return { ...playlist, playlist };
  const slides: StopSlide[] = [];
  if (maxStops > 0)
    for (const stop of listRunStops(page)) if (slides.push(stop) === maxStops) break;
  return { title: getDraftTitle(page, page.draft.getState()), playlist: null, slides };
}

/**
 * Whether the deck with this playlist must not be saved or printed, because it plays a shown
 * solution. A run without a playlist gets a slide for each stop, so also for the solution's moves.
 */
export function withholdsDeck(
  { sharing, exercise }: PageSession,
  playlist: Deck['playlist'],
): boolean {
  if (playlist) return sharing.withholdsLesson();
  return exercise.findSolutionStart() !== null && !sharing.includesPrivateParts.getState();
}

function recordDraft(page: PageSession): LoadedPlaylist {
  const { scenario } = runGeneratorToEnd(startLessonRecording(page, page.draft.getState()));
  return { title: scenario.title, slides: getScenarioSlides(scenario, null) };
}

/** One page of an exported deck, which is what one press of *Next* shows. */
export interface DeckPage {
  readonly slide: DeckSlide;
  /** The slide's index in the deck, or -1 for the added title page. */
  readonly at: number;
  /** The step to show if the slide is a figure that builds up in steps, and otherwise 0. */
  readonly step: number;
  readonly question: QuizQuestion | null;
  /** The questions that were asked just before this page, and whose answers it shows. */
  readonly answered: readonly QuizQuestion[];
}

/**
 * Which quiz questions get a page in an export: none, only the starred ones (which are always
 * asked), or also those that the *Quiz me* setting adds.
 */
export type QuestionChoice = 'none' | 'starred' | 'all';

/**
 * Returns the pages of an exported deck: a title page, unless the first slide already shows the
 * title, and then one page for each press of *Next*.
 */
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

/**
 * Returns which quiz questions the *Present* screen asks, according to the user's *Quiz me*
 * setting.
 */
export const getPresentedQuestions = ({ store }: PageSession): QuestionChoice =>
  store.getState().preferences.quizMe ? 'all' : 'starred';
