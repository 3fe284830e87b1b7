/**
 * Copies text to the clipboard. Returns false where the browser refuses, as on a plain HTTP host,
 * and then selects `field` for copying by hand.
 *
 * Call it from the click, before any `await`, after which Safari refuses to copy.
 */
export async function copyText(text: string, field: HTMLInputElement | null): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    field?.focus();
    field?.select();
    return false;
  }
}
