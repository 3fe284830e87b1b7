import { readTable } from '#coursework/practice/reading/readTable';
import { formatTable } from '#coursework/practice/table';
import { createStoredText } from '../../services/storage.ts';

/** Load and save the text in the *Enter your own table* form, exactly as it was typed. */
export const { read: loadDraft, write: saveDraft } = createStoredText('practiceTable');

/**
 * Returns the text to put in a link for a table of votes that the user typed. This is normally the
 * table's short canonical form. If parsing failed or produced remarks for the user, it is the text
 * as typed, because the short form would lose them.
 */
export function toLinkText(text: string): string {
  const reading = readTable(text);
  if ('error' in reading || reading.notes.length > 0) return text;
  return formatTable(reading.table, reading.formatBallot);
}

/**
 * Copies a link's table of votes into the form for editing. If the form still has the text from
 * which that link was made, the original text is kept.
 */
export function startEditing(linkText: string): void {
  if (toLinkText(loadDraft()) !== linkText) saveDraft(linkText);
}
