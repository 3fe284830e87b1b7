/**
 * Copies text to the clipboard. If the browser refuses, as it does on a plain HTTP host, this
 * selects `field` for copying by hand and returns false. Call it directly from the click handler,
 * because Safari refuses to copy after an `await`.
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
