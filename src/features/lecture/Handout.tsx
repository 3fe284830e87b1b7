import type { QuizQuestion } from '../../session/questions';
import type { LoadedPlaylist } from './playlistPlayer';
import { isRunSlide, type LoadedSlide, startsNewRun } from './playlistSlides';
import { LessonTextScope, SlideText, SlideThumbnail } from './SlideThumbnail';
import { getQuestionsAfterSlide } from './slideExtras';
import { TextSlideBody } from './TextSlideBody';
import './handout.css';

const letterOf = (option: number) => 'ABCDEFGHI'[option];

interface NumberedQuestion {
  readonly question: QuizQuestion;
  readonly after: LoadedSlide;
  readonly number: number;
}

/**
 * A printable lecture: each slide with its diagram, the questions in place, and the answers at the
 * end.
 */
export function Handout({ playlist }: { readonly playlist: LoadedPlaylist }) {
  const { title, beats: slides } = playlist;
  const asked = getNumberedQuestions(playlist);
  return (
    <article className="handout" aria-label="Handout">
      <h1>{title}</h1>
      <ol>
        {slides.map((slide, at) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a slide may appear twice, so only its index identifies it
          <li key={at}>
            <section className="ho-beat">
              <div className="ho-said">
                <b>{at + 1}</b>
                {isRunSlide(slide) ? (
                  <span>
                    <SlideText of={slide} isNewRun={startsNewRun(slides, at)} />
                  </span>
                ) : (
                  <TextSlideBody slide={slide} />
                )}
              </div>
              {isRunSlide(slide) && <SlideThumbnail of={slide} />}
            </section>
            {asked
              .filter(({ after }) => after === slide)
              .map((one) => (
                <PrintedQuestion key={one.number} asked={one} />
              ))}
          </li>
        ))}
      </ol>
      {asked.length > 0 && <Answers asked={asked} />}
    </article>
  );
}

function getNumberedQuestions(playlist: LoadedPlaylist): readonly NumberedQuestion[] {
  return playlist.beats
    .flatMap((after, at) =>
      getQuestionsAfterSlide(playlist, at).map((question) => ({ question, after })),
    )
    .map((one, i) => ({ ...one, number: i + 1 }));
}

function PrintedQuestion({
  asked: { question, after, number },
}: {
  readonly asked: NumberedQuestion;
}) {
  return (
    <section className="ho-question">
      <LessonTextScope of={after}>
        {(prose) => (
          <>
            <p>
              <b>Question {number}.</b> {prose(question.question)}
            </p>
            <ul>
              {question.options.map((option, i) => (
                <li key={letterOf(i)}>
                  <b>{letterOf(i)}</b> <span>{prose(option)}</span>
                </li>
              ))}
            </ul>
          </>
        )}
      </LessonTextScope>
    </section>
  );
}

function Answers({ asked }: { readonly asked: readonly NumberedQuestion[] }) {
  return (
    <section className="ho-answers">
      <h2>Answers</h2>
      <ol>
        {asked.map(({ question: { answer, options, because }, after, number }) => (
          <li key={number}>
            <LessonTextScope of={after}>
              {(prose) => (
                <>
                  <b>
                    {number}. {letterOf(answer)}:
                  </b>{' '}
                  {prose(options[answer] ?? '')}
                  <p>{prose(because)}</p>
                </>
              )}
            </LessonTextScope>
          </li>
        ))}
      </ol>
    </section>
  );
}
