import { Plus, Trash2, X } from 'lucide-react';
import { useId } from 'react';
import type { DraftQuestion } from '#engine/history/captionedBranch';
import { MAX_QUESTION_OPTIONS, MAX_TEXT_LENGTH } from '#engine/scenario/format/limits';
import { Dialog } from '../../design-system/Dialog.tsx';

interface QuestionDialogProps {
  readonly question: DraftQuestion;
  onChange(question: DraftQuestion): void;
  onDelete(): void;
  onClose(): void;
}

/**
 * The dialog for editing a lesson's quiz question. Every change is written to the draft at once, so
 * closing the dialog loses nothing.
 */
export function QuestionDialog({ question, onChange, onDelete, onClose }: QuestionDialogProps) {
  const { options, answer, reasons = options.map(() => '') } = question;
  const answerGroup = useId();

  function change(fields: Partial<DraftQuestion>): void {
    const { reasons: written, ...rest } = { ...question, ...fields };
    onChange({ ...rest, ...(written?.some(Boolean) && { reasons: written }) });
  }

  return (
    <Dialog title="Question after this slide" className="editor-question" onClose={onClose}>
      <label>
        Question
        <textarea
          data-focus
          dir="auto"
          rows={2}
          maxLength={MAX_TEXT_LENGTH}
          placeholder="Required. For example: What will S2 propose?"
          value={question.question}
          onChange={({ target }) => change({ question: target.value })}
        />
      </label>
      <fieldset>
        <legend>Options. Select the correct one.</legend>
        {[...options.entries()].map(([i, option]) => (
          <div key={i}>
            <input
              type="radio"
              name={answerGroup}
              aria-label={`Option ${i + 1} is correct`}
              checked={i === answer}
              onChange={() => change({ answer: i })}
            />
            <input
              type="text"
              dir="auto"
              aria-label={`Option ${i + 1}`}
              maxLength={MAX_TEXT_LENGTH}
              placeholder={`Option ${i + 1}`}
              value={option}
              onChange={({ target }) => change({ options: options.with(i, target.value) })}
            />
            <button
              type="button"
              className="button button-plain"
              aria-label={`Remove option ${i + 1}`}
              disabled={options.length <= 2 || i === answer}
              onClick={() =>
                change({
                  options: options.toSpliced(i, 1),
                  reasons: reasons.toSpliced(i, 1),
                  answer: i < answer ? answer - 1 : answer,
                })
              }
            >
              <X size={16} aria-hidden="true" />
            </button>
            {i !== answer && (
              <textarea
                dir="auto"
                rows={1}
                aria-label={`Why option ${i + 1} is wrong`}
                placeholder="Optional: why it is wrong, shown to whoever picks it"
                maxLength={MAX_TEXT_LENGTH}
                value={reasons[i]}
                onChange={({ target }) => change({ reasons: reasons.with(i, target.value) })}
              />
            )}
          </div>
        ))}
        <button
          type="button"
          className="button"
          disabled={options.length >= MAX_QUESTION_OPTIONS}
          onClick={() => change({ options: [...options, ''], reasons: [...reasons, ''] })}
        >
          <Plus size={16} aria-hidden="true" /> Add option
        </button>
      </fieldset>
      <label>
        Reason for the correct answer, shown on the next slide
        <textarea
          dir="auto"
          rows={2}
          maxLength={MAX_TEXT_LENGTH}
          value={question.because}
          onChange={({ target }) => change({ because: target.value })}
        />
      </label>
      <label>
        <input
          type="checkbox"
          checked={question.starred ?? false}
          onChange={({ target }) => change({ starred: target.checked })}
        />{' '}
        Ask even if “Quiz me” is off
      </label>
      <footer>
        <button type="button" className="button" onClick={onDelete}>
          <Trash2 size={16} aria-hidden="true" /> Delete question
        </button>
        <button type="button" className="button button-primary" onClick={onClose}>
          Done
        </button>
      </footer>
    </Dialog>
  );
}
