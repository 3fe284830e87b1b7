import { type ReactNode, useState } from 'react';
import { RichText } from '../../../components/RichText.tsx';
import { Dialog } from '../../../design-system/Dialog.tsx';
import { useSlideProgress } from '../hooks/useSlideProgress.ts';
import { useSlideQuestions } from '../hooks/useSlideQuestions.ts';
import { useReaderNote } from './useReaderNote.tsx';

/**
 * The *Why?* button, for screens that are too small to show the slide's explanatory note. It opens
 * the note in a dialog. If the user skipped a question, the dialog first explains that question's
 * answer.
 */
export function WhyButton({ className }: { readonly className: string }): ReactNode {
  const note = useReaderNote();
  const { skipped } = useSlideQuestions();
  const { slide } = useSlideProgress();
  const [openedAt, setOpenedAt] = useState<number | null>(null);
  const hasExplanation = note !== null || skipped !== null;
  const hasMovedOn = openedAt !== null && (openedAt !== slide || !hasExplanation);
  if (hasMovedOn) setOpenedAt(null);
  return (
    <>
      <button
        type="button"
        className={className}
        aria-haspopup="dialog"
        // Spoken after an answer, its name would sound like another question.
        data-announce={false}
        aria-disabled={!hasExplanation}
        onClick={() => hasExplanation && setOpenedAt(slide)}
      >
        Why?
      </button>
      {openedAt !== null && (
        <Dialog title="Why?" className="why-dialog" onClose={() => setOpenedAt(null)}>
          {skipped && (
            <p>
              <RichText text={skipped.because} />
            </p>
          )}
          {note && <p>{note}</p>}
        </Dialog>
      )}
    </>
  );
}
