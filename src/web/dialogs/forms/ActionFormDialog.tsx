import type { FormEvent, ReactNode } from 'react';
import { Dialog } from '../../design-system/Dialog';
import { useSessionPart } from '../../hooks/useSession';

interface ActionFormDialogProps {
  readonly title: string;
  readonly submitLabel: string;
  readonly children: ReactNode;
  /**
   * Performs the action and returns null, or returns an error message, which keeps the dialog open.
   */
  submit(data: FormData): string | null;
  readonly error: string | null;
  setError(error: string | null): void;
}

/** A dialog with a small form that performs one action. */
export function ActionFormDialog({
  title,
  submitLabel,
  children,
  submit,
  error,
  setError,
}: ActionFormDialogProps) {
  const openForm = useSessionPart('openForm');
  const close = () => openForm(null);
  function onSubmit(event: FormEvent<HTMLFormElement>) {
    event.preventDefault();
    const message = submit(new FormData(event.currentTarget));
    if (message === null) close();
    else setError(message);
  }
  return (
    <Dialog title={title} onClose={close}>
      <form className="form" onSubmit={onSubmit}>
        {children}
        {error && (
          <p className="form-error" role="alert">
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
