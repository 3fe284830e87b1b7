import type { CaptionedBranch } from '../../history/captionedBranch.ts';
import {
  type DraftStop,
  getDraftForBranch,
  getDraftQuestions,
  getDraftSlides,
  isDraftQuestion,
  type LessonDraft,
} from '../../history/lessonDraft.ts';

export interface EditDescription {
  /**
   * A sentence that describes the edit, such as "Deleted a slide.", for the notification shown by
   * *Undo*.
   */
  readonly description: string;
  /**
   * A key for merging consecutive keystrokes into one undo step. Keystrokes share a key if they
   * edit the same text field and either all add text or all erase it. It is null for any other
   * edit.
   */
  readonly keystroke: string | null;
}

/** Returns every text that an author can type into a slide or a question. */
export const listStopTexts = (stop: DraftStop): readonly string[] =>
  isDraftQuestion(stop)
    ? [
        stop.question,
        stop.because ?? '',
        ...stop.options.flatMap((option, i) => [option, stop.reasons?.[i] ?? '']),
      ]
    : [stop.text, stop.notes ?? ''];

function readLesson(draft: LessonDraft | null, branch: CaptionedBranch) {
  const { scenario } = branch.run;
  const { title, summary } = getDraftForBranch(draft, branch);
  const [slides, questions] = [getDraftSlides(draft, branch), getDraftQuestions(draft, branch)];
  const texts = new Map([
    ['title', title ?? scenario.title],
    ['summary', summary ?? scenario.summary ?? ''],
  ]);
  for (const stop of [...slides, ...questions])
    for (const [i, text] of listStopTexts(stop).entries())
      texts.set(`${stop.eventIndex} ${stop.order} ${i}`, text);
  return { slides: slides.length, questions: questions.length, texts };
}

/**
 * Describes an edit to a lesson for the undo history, by comparing the drafts before and after it.
 */
export function describeEdit(
  before: LessonDraft | null,
  after: LessonDraft | null,
  branch: CaptionedBranch,
): EditDescription {
  const [old, now] = [readLesson(before, branch), readLesson(after, branch)];
  const changes = [...new Set([...old.texts.keys(), ...now.texts.keys()])]
    .map((name) => ({ name, from: old.texts.get(name) ?? '', to: now.texts.get(name) ?? '' }))
    .filter(({ from, to }) => from !== to);
  const [change] = changes;
  const growth = change ? change.to.length - change.from.length : 0;
  const isKeystroke = changes.length === 1 && Math.abs(growth) <= 1;
  const keystroke = isKeystroke ? `${change?.name} ${growth < 0 ? 'erased' : 'typed'}` : null;
  if (now.slides < old.slides) return { description: 'Deleted a slide.', keystroke };
  if (now.questions < old.questions) return { description: 'Deleted a question.', keystroke };
  return { description: changes.length === 1 ? 'Changed a text.' : 'Changed a slide.', keystroke };
}
