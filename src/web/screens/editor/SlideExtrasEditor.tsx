import { Plus } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import type { DraftQuestion } from '#engine/history/captionedBranch';
import { MAX_TEXT_LENGTH } from '#engine/scenario/format/limits';
import { listStopTexts } from '#engine/session/drafts/describeEdit';
import type { useLessonDraft } from '../../hooks/useLessonDraft.ts';
import { QuestionDialog } from './QuestionDialog.tsx';

interface SlideExtrasEditorProps {
  readonly draft: ReturnType<typeof useLessonDraft>;
  /** The question whose diagrams are being previewed instead of the slide's, if any. */
  readonly previewed: DraftQuestion | undefined;
  onPreview(question: DraftQuestion | null): void;
  /** Further controls to show in the row with the speaker notes and the question buttons. */
  readonly children: ReactNode;
}

/**
 * The controls for editing a slide's speaker notes and the quiz questions that follow the slide.
 */
export function SlideExtrasEditor({
  draft,
  previewed,
  onPreview,
  children,
}: SlideExtrasEditorProps) {
  const { slide, write, questions, newQuestion, writeQuestion, eraseQuestion } = draft;
  const [openIndex, setOpenIndex] = useState<number | null>(null);
  const open = openIndex === null ? undefined : (questions[openIndex] ?? newQuestion);
  const { notes = '', ...withoutNotes } = slide;

  function close(question: DraftQuestion, isDeleted: boolean): void {
    if (isDeleted && question !== newQuestion) eraseQuestion(question);
    setOpenIndex(null);
  }

  return (
    <div className="editor-extras">
      <textarea
        dir="auto"
        aria-label="Speaker notes"
        placeholder="Speaker notes"
        rows={2}
        maxLength={MAX_TEXT_LENGTH}
        disabled={slide.text === '' && notes === ''}
        value={notes}
        onChange={({ target: { value } }) =>
          write({ ...withoutNotes, ...(value && { notes: value }) })
        }
      />
      {children}
      {questions.length > 0 && (
        <label className="editor-diagrams">
          Picture for
          <select
            className="select"
            value={previewed ? questions.indexOf(previewed) : -1}
            onChange={({ target }) => onPreview(questions[Number(target.value)] ?? null)}
          >
            <option value={-1}>Slide</option>
            {questions.map(({ eventIndex, order }, i) => (
              <option key={`${eventIndex} ${order}`} value={i}>
                {questions.length > 1 ? `Question ${i + 1}` : 'Question'}
              </option>
            ))}
          </select>
        </label>
      )}
      {questions.map(({ eventIndex, order, question }, i) => (
        <button
          key={`${eventIndex} ${order}`}
          type="button"
          className="button"
          title={question}
          onClick={() => setOpenIndex(i)}
        >
          Edit question{questions.length > 1 && ` ${i + 1}`}
        </button>
      ))}
      <button
        type="button"
        className="button"
        title="Ask a question after this slide"
        disabled={slide.text === ''}
        onClick={() => setOpenIndex(questions.length)}
      >
        <Plus size={16} aria-hidden="true" /> Add question
      </button>
      {open && (
        <QuestionDialog
          question={open}
          onChange={writeQuestion}
          onDelete={() => close(open, true)}
          onClose={() => close(open, listStopTexts(open).join('') === '')}
        />
      )}
    </div>
  );
}
