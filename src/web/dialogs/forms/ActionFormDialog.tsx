import { type FormEvent, type ReactNode, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { Dialog } from '../../design-system/Dialog.tsx';
import { useSessionPart } from '../../hooks/useSession.ts';

interface ActionFormDialogProps {
  readonly title: string;
  readonly submitLabel: string;
  readonly children: ReactNode;
  /**
   * Validates the fields, and returns an error message or null. Once the user has tried to submit,
   * the message stays visible until the fields are corrected.
   */
  findError?(data: FormData): string | null;
  /**
   * Performs the form's action. Returns null on success, or the reason why the action was refused,
   * which is shown until a field changes.
   */
  submit(data: FormData): string | null;
}

/**
 * The state of a form after a failed submission: the current values of its fields, and the reason
 * why the action was refused, if it was.
 */
interface FailedAttempt {
  readonly data: FormData;
  readonly refusal: string | null;
}

/** A dialog with a small form that performs one action. */
export function ActionFormDialog({
  title,
  submitLabel,
  children,
  findError = () => null,
  submit,
}: ActionFormDialogProps) {
  const openForm = useSessionPart('openForm');
  const [attempt, setAttempt] = useState<FailedAttempt | null>(null);
  const errorLine = useRef<HTMLParagraphElement>(null);
  const error = attempt && (findError(attempt.data) ?? attempt.refusal);
  const close = () => openForm(null);

  function onSubmit(event: FormEvent<HTMLFormElement>): void {
    event.preventDefault();
    const data = new FormData(event.currentTarget);
    const isValid = findError(data) === null;
    const refusal = isValid ? submit(data) : null;
    if (isValid && refusal === null) close();
    else showFailure({ data, refusal });
  }

  function showFailure(failed: FailedAttempt): void {
    flushSync(() => setAttempt(failed));
    errorLine.current?.scrollIntoView({ block: 'center' });
  }

  function onChange({ currentTarget }: FormEvent<HTMLFormElement>): void {
    if (attempt) setAttempt({ data: new FormData(currentTarget), refusal: null });
  }

  return (
    <Dialog title={title} onClose={close}>
      <form className="form" onSubmit={onSubmit} onChange={onChange}>
        {children}
        {error && (
          <p ref={errorLine} className="form-error" role="alert">
            {error}
          </p>
        )}
        <div className="form-actions">
          <button type="button" className="button" onClick={close}>
            Cancel
          </button>
          <button type="submit" className="button button-primary">
            {submitLabel}
          </button>
        </div>
      </form>
    </Dialog>
  );
}
