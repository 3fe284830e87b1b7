import { sum } from 'd3-array';
import type { QuizQuestion } from '#engine/history/questions';
import type { Slide } from '#engine/history/slides';

// Heights are in em of the caption's font.

const CAPTION_LINE = 1.21;
const OPTION_ROW = 1.5;
const ANSWER_LINE = 0.8;
const ANSWER_MARGIN = 0.75;
/**
 * The extra width, in characters, that an answer option needs for its letter and border. It also
 * covers the words that introduce an explanation.
 */
const OPTION_PADDING = 8;

/**
 * The measurements that size the area above a slide's diagrams, for wide and for tall screens.
 * `caption` and `answer` are the numbers of characters that fit on a line. `min` and `max` limit
 * the area's height, in em. The minimum fits a "What if…" caption. Beyond the maximum, the text
 * shrinks so that the diagrams do not have to.
 */
const SCREENS = {
  wide: { caption: 74, answer: 120, min: 3 * CAPTION_LINE, max: 6.2 },
  tall: { caption: 33, answer: 44, min: 4 * CAPTION_LINE, max: 10 },
};

/**
 * Returns the height to reserve above a slide's diagrams, in em. It fits the run's longest caption,
 * question or answer, as estimated from their character counts.
 */
export function getHeadingHeight(
  slides: readonly Pick<Slide, 'step' | 'text'>[],
  questions: readonly QuizQuestion[],
  isTall: boolean,
  allowsWhatIf: boolean,
): number {
  const { caption, answer, min, max } = SCREENS[isTall ? 'tall' : 'wide'];
  const getCaptionHeight = (text = ''): number =>
    sum(text.split('\n'), (line) => Math.ceil(line.length / caption)) * CAPTION_LINE;
  const heights = questions.flatMap(({ step, question, options, because, reasons = [] }) => {
    const widths = options.map(({ length }) => length + OPTION_PADDING);
    const rows = countRows(widths, answer);
    const [longest = 0, second = 0] = widths.toSorted((a, b) => b - a);
    const explanation = Math.max(
      because.length,
      ...reasons.map(({ length }) => length + OPTION_PADDING),
    );
    // An answer repeats the right option and the user's.
    const lines =
      countRows([longest + OPTION_PADDING, second], answer) + Math.ceil(explanation / answer);
    const next = slides.find((slide) => slide.step > step) ?? slides.at(-1);
    return [
      getCaptionHeight(question) + rows * OPTION_ROW + ANSWER_MARGIN,
      getCaptionHeight(next?.text) + lines * ANSWER_LINE + ANSWER_MARGIN,
    ];
  });
  const all = [...heights, ...slides.map(({ text }) => getCaptionHeight(text))];
  return Math.min(
    max,
    all.reduce((a, b) => Math.max(a, b), allowsWhatIf ? min : CAPTION_LINE),
  );
}

function countRows(widths: readonly number[], room: number): number {
  let [rows, used] = [0, Number.POSITIVE_INFINITY];
  for (const width of widths) {
    if (used + width > room) [rows, used] = [rows + Math.ceil(width / room), 0];
    used += width;
  }
  return rows;
}
