import { getQuestions, getQuestionsBetween, type QuizQuestion } from '../../session/questions';
import { getSlides } from '../../session/slides';
import type { LoadedPlaylist } from './playlistPlayer';
import { isRunSlide } from './playlistSlides';

/** The questions after a slide, provided that the playlist continues with the same lesson. */
export function getQuestionsAfterSlide(
  { beats: slides }: LoadedPlaylist,
  at: number,
): readonly QuizQuestion[] {
  const here = slides[at];
  if (!isRunSlide(here)) return [];
  const { scenario, beat: slide } = here;
  const [present, following] = getSlides(scenario).slice(slide);
  const next = slides[at + 1];
  const continues =
    !following || (isRunSlide(next) && next.scenario === scenario && next.beat === slide + 1);
  if (!present || !continues) return [];
  return getQuestionsBetween(
    getQuestions(scenario),
    present.step,
    following?.step ?? Number.POSITIVE_INFINITY,
  );
}

/** Notes in the playlist override those in the lesson. */
export function getSpeakerNotes({ beats: slides }: LoadedPlaylist, at: number): string {
  const here = slides[at];
  if (!isRunSlide(here)) return here?.notes ?? '';
  const step = getSlides(here.scenario)[here.beat]?.step;
  const sayStep = step === undefined ? undefined : here.scenario.script[step];
  return here.notes ?? (sayStep?.verb === 'say' ? (sayStep.arg.notes ?? '') : '');
}
