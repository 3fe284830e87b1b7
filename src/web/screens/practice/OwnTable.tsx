import { type ReactElement, useMemo } from 'react';
import { readTable } from '#coursework/practice/reading/readTable';
import { getValues } from '#coursework/practice/table';
import { ValueNamesContext } from '../../design-system/TextWithValues.tsx';
import { ReadingNotes, TableForm } from './TableForm.tsx';
import { TableProblem } from './TableProblem.tsx';

interface OwnTableProps {
  /** The table of votes as text, taken from the page's URL. */
  readonly text: string;
  onOpen(text: string): void;
  onEdit(): void;
}

/**
 * Shows a table of votes that the user has entered as a practice problem. If the text cannot be
 * parsed, it shows the form for entering or correcting the table instead.
 */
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
