import { type ReactElement, useState } from 'react';
import './confirmButton.css';

interface ConfirmButtonProps {
  readonly label: string;
  /** The confirmation question, which should say what will be lost. */
  readonly question: string;
  readonly confirmLabel: string;
  onConfirm(): void;
}

function reveal(button: HTMLElement | null): void {
  button?.scrollIntoView({ block: 'nearest' });
}

/** A button for an action that cannot be undone. It asks for confirmation first. */
export function ConfirmButton(props: ConfirmButtonProps): ReactElement {
  const { label, question, confirmLabel, onConfirm } = props;
  const [isAsking, setAsking] = useState(false);
  function confirm(): void {
    setAsking(false);
    onConfirm();
  }
  return (
    <div className="confirm">
      {isAsking && <p role="alert">{question}</p>}
      {/* One button for both, so that it keeps the focus and a second press confirms nothing. */}
      <button type="button" className="button" onClick={() => setAsking(!isAsking)}>
        {isAsking ? 'Cancel' : label}
      </button>
      {isAsking && (
        <button ref={reveal} type="button" className="button confirm-yes" onClick={confirm}>
          {confirmLabel}
        </button>
      )}
    </div>
  );
}
