import { useRef } from 'react';
import { MAX_BRANCH_NAME_LENGTH } from '#engine/history/branchTree';

interface RenameFieldProps {
  readonly name: string;
  onRename(name: string): void;
  onEnd(): void;
}

/** Enter or blur commits the new name; Escape cancels. */
export function RenameField({ name, onRename, onEnd }: RenameFieldProps) {
  const cancelled = useRef(false);
  return (
    <input
      className="branches-field"
      aria-label={`New name of ${name}`}
      defaultValue={name}
      maxLength={MAX_BRANCH_NAME_LENGTH}
      ref={(field) => field?.select()}
      onKeyDown={(event) => {
        if (event.key !== 'Enter' && event.key !== 'Escape') return;
        // Otherwise the key would also activate the button that receives focus.
        event.preventDefault();
        cancelled.current = event.key === 'Escape';
        event.currentTarget.blur();
      }}
      onBlur={(event) => {
        if (!cancelled.current) onRename(event.currentTarget.value);
        onEnd();
      }}
    />
  );
}
