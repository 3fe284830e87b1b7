import { type ComponentProps, useRef } from 'react';
import { useSessionPart } from '../../hooks/useSession.ts';

/** A button that opens local files: a scenario, a trace or a history of client calls. */
export function OpenFileButton(button: ComponentProps<'button'>) {
  const { openFiles } = useSessionPart('scenarios');
  const file = useRef<HTMLInputElement>(null);
  return (
    <>
      <button {...button} type="button" onClick={() => file.current?.click()} />
      <input
        ref={file}
        type="file"
        accept=".json,.jsonl,.ndjson,.log,.txt,.edn,.out,application/json,text/plain"
        multiple
        hidden
        onChange={(event) => {
          const chosen = [...(event.target.files ?? [])];
          event.target.value = '';
          void openFiles(chosen);
        }}
      />
    </>
  );
}
