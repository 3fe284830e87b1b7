import { readTable } from '#coursework/practice/reading/readTable';
import { formatTable } from '#coursework/practice/table';
import { createStoredText } from '../../services/storage.ts';

/** The text in the form for one's own table, kept as it was typed. */
export const { read: loadDraft, write: saveDraft } = createStoredText('practiceTable');

/** The short form of a table, unless that would lose the notes on how it was read. */
export function toLinkText(text: string): string {
  const reading = readTable(text);
  if ('error' in reading || reading.notes.length > 0) return text;
  return formatTable(reading.table, reading.formatBallot);
}

/** Puts a link's table in the form, unless the form has the text that the link was made from. */
export function startEditing(linkText: string): void {
  if (toLinkText(loadDraft()) !== linkText) saveDraft(linkText);
}
