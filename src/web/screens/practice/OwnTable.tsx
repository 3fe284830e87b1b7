import { type ReactElement, useMemo } from 'react';
import { readTable } from '#coursework/practice/reading/readTable';
import { getValues } from '#coursework/practice/table';
import { ValueNamesContext } from '../../design-system/TextWithValues.tsx';
import { ReadingNotes, TableForm } from './TableForm.tsx';
import { TableProblem } from './TableProblem.tsx';

interface OwnTableProps {
  /** From the link. */
  readonly text: string;
  onOpen(text: string): void;
  onEdit(): void;
}

/** The user's table as a problem, or the form to enter or correct it. */
export function OwnTable({ text, onOpen, onEdit }: OwnTableProps): ReactElement {
  const reading = useMemo(() => readTable(text), [text]);
  if ('error' in reading) return <TableForm refusedText={text} onOpen={onOpen} />;
  return (
    <ValueNamesContext value={getValues(reading.table)}>
      <TableProblem
        table={reading.table}
        formatBallot={reading.formatBallot}
        footnote={
          <div className="practice-footnote">
            <ReadingNotes notes={reading.notes} />
            <button type="button" className="button button-small" onClick={onEdit}>
              Edit table
            </button>
          </div>
        }
      />
    </ValueNamesContext>
  );
}
