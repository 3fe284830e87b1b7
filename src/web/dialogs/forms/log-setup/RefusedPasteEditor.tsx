import { type ReactElement, useEffect, useRef } from 'react';
import type { RefusedPaste } from './logDraft.ts';

interface RefusedPasteEditorProps {
  readonly paste: RefusedPaste;
  /** Called with the edited text, or with null to discard it. */
  onChange(paste: RefusedPaste | null): void;
  onRetry(): void;
}

/** Says why a paste changed nothing, and lets the user edit its text and try again. */
export function RefusedPasteEditor({
  paste,
  onChange,
  onRetry,
}: RefusedPasteEditorProps): ReactElement {
  const field = useRef<HTMLTextAreaElement>(null);
  const alert = useRef<HTMLParagraphElement>(null);
  useEffect(() => {
    field.current?.focus();
    alert.current?.scrollIntoView({ block: 'nearest' });
  }, []);
  return (
    <div className="log-setup-paste">
      <p ref={alert} className="form-error" role="alert">
        Nothing was pasted. {paste.reason}
      </p>
      {paste.text !== null && (
        <>
          <textarea
            ref={field}
            aria-label="Pasted text"
            rows={4}
            wrap="off"
            autoCapitalize="off"
            spellCheck={false}
            value={paste.text}
            onChange={({ target }) => onChange({ ...paste, text: target.value })}
          />
          <div className="log-setup-line">
            <button type="button" className="button" onClick={onRetry}>
              Paste this text
            </button>
            <button type="button" className="button button-plain" onClick={() => onChange(null)}>
              Discard it
            </button>
          </div>
        </>
      )}
    </div>
  );
}
