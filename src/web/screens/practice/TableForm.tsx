import { type KeyboardEvent, type ReactElement, useId, useMemo, useRef, useState } from 'react';
import { type ReadEntry, readTable } from '#coursework/practice/reading/readTable';
import { isComposing } from '../../design-system/useWindowKeys.ts';
import { loadDraft, saveDraft, toLinkText } from './tableDraft.ts';

interface TableFormProps {
  /**
   * The table text from the URL that could not be parsed. If this is empty, the form starts with
   * the text that the user typed last.
   */
  readonly refusedText: string;
  onOpen(text: string): void;
}

/** A form for typing a table of votes, with a live preview of how the text is parsed. */
export function TableForm({ refusedText, onOpen }: TableFormProps): ReactElement {
  const [draft, setDraft] = useState(() => refusedText || loadDraft());
  // Show a parse error as an error only after the user tries to open the table. Until then it is
  // just unfinished.
  const [isRefused, setRefused] = useState(refusedText !== '');
  const reading = useMemo(() => readTable(draft), [draft]);
  const field = useRef<HTMLTextAreaElement>(null);
  const id = useId();

  function edit(text: string): void {
    setDraft(text);
    saveDraft(text);
    setRefused(false);
  }

  function clear(): void {
    edit('');
    field.current?.focus();
  }

  function submit(): void {
    if ('error' in reading) setRefused(true);
    else onOpen(toLinkText(draft));
  }

  function submitOnEnter(event: KeyboardEvent): void {
    if (event.key !== 'Enter' || event.shiftKey || isComposing(event.nativeEvent)) return;
    event.preventDefault();
    submit();
  }

  return (
    <>
      <h1 tabIndex={-1}>Enter your own table</h1>
      <form
        className="practice-card practice-form"
        onSubmit={(event) => {
          event.preventDefault();
          submit();
        }}
      >
        <label htmlFor={id}>The latest vote of each of 3 to 5 acceptors</label>
        <textarea
          ref={field}
          id={id}
          className="select mono"
          rows={Math.min(8, Math.max(3, draft.split('\n').length))}
          wrap={draft.includes('\t') ? 'off' : 'soft'}
          value={draft}
          autoCapitalize="off"
          autoComplete="off"
          autoCorrect="off"
          enterKeyHint="go"
          spellCheck={false}
          aria-invalid={isRefused}
          aria-describedby={`${id}-remarks`}
          onChange={(event) => edit(event.target.value)}
          onKeyDown={submitOnEnter}
        />
        <div className="practice-actions">
          <button type="submit" className="button button-primary">
            Open
          </button>
          <button type="button" className="button" disabled={draft === ''} onClick={clear}>
            Clear
          </button>
        </div>
        {isRefused && 'error' in reading && (
          <p className="practice-mistake" role="alert">
            {reading.error}
          </p>
        )}
        <p className="muted">
          Write <code className="mono">(20, x), -, (22, y)</code> or{' '}
          <code className="mono">Ann at 1.S1, Bob at 2.S3, no vote</code>, or paste a list or a
          table. <span className="practice-key-hint">Shift+Enter starts a new line.</span>
        </p>
      </form>
      <section className="practice-card practice-reading" aria-labelledby={`${id}-title`}>
        <h2 id={`${id}-title`}>What was read</h2>
        <div id={`${id}-remarks`}>
          {'error' in reading ? (
            !isRefused && (
              <p className="muted">
                {draft === '' ? 'Each vote appears here as you type.' : reading.error}
              </p>
            )
          ) : (
            <ReadingNotes notes={reading.notes} />
          )}
        </div>
        {reading.entries.length > 0 && <EntryTable entries={reading.entries} />}
      </section>
    </>
  );
}

function EntryTable({ entries }: { readonly entries: readonly ReadEntry[] }): ReactElement {
  return (
    <table>
      <thead>
        <tr>
          <th scope="col">{entries[0]?.acceptor ? 'acceptor' : 'entry'}</th>
          <th scope="col">your text</th>
          <th scope="col">latest vote</th>
        </tr>
      </thead>
      <tbody>
        {entries.map(({ acceptor, text, meaning }, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: equal entries differ only in their place
          <tr key={index}>
            <th scope="row">{acceptor ?? index + 1}</th>
            <td className="mono" translate="no">
              {text}
            </td>
            <td
              className={meaning ? undefined : 'practice-mistake'}
              translate={meaning ? 'no' : undefined}
            >
              {meaning ?? 'not read'}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

export function ReadingNotes({
  notes,
}: {
  readonly notes: readonly string[];
}): ReactElement | null {
  if (notes.length === 0) return null;
  return (
    <ul className="practice-notes" aria-label="How the table was read">
      {notes.map((note) => (
        <li key={note}>{note}</li>
      ))}
    </ul>
  );
}
