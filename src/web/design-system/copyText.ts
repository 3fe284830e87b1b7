/**
 * Copies text with the Clipboard API, falling back to `execCommand`. Returns false if both fail,
 * leaving `field` selected.
 *
 * Call it from the click, before any `await`, after which Safari refuses to copy. Text that is not
 * ready yet can be a promise; if that gives null, nothing is copied.
 */
export async function copyText(
  text: string | Promise<string | null>,
  field: HTMLInputElement | null,
): Promise<boolean> {
  try {
    await (typeof text === 'string' ? navigator.clipboard.writeText(text) : writeLater(text));
    return true;
  } catch {
    const ready = await text;
    if (ready === null) return false;
    field?.focus();
    field?.select();
    return copyByCommand(ready);
  }
}

function writeLater(text: Promise<string | null>): Promise<void> {
  const blob = text.then((ready) => {
    if (ready === null) throw new Error('There is nothing to copy.');
    return new Blob([ready], { type: 'text/plain' });
  });
  // A browser that refuses to write never looks at the promise.
  blob.catch(() => {});
  return navigator.clipboard.write([new ClipboardItem({ 'text/plain': blob })]);
}

/** The command would copy whatever is selected, so this replaces its data. */
function copyByCommand(text: string): boolean {
  const onCopy = (event: ClipboardEvent): void => {
    event.clipboardData?.setData('text/plain', text);
    event.preventDefault();
  };
  document.addEventListener('copy', onCopy);
  try {
    return document.execCommand('copy');
  } catch {
    return false;
  } finally {
    document.removeEventListener('copy', onCopy);
  }
}
