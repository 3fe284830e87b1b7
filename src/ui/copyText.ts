/**
 * Copies text with the Clipboard API, falling back to `execCommand`. Returns false if both fail,
 * leaving `field` selected.
 */
export async function copyText(text: string, field: HTMLInputElement | null): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    // The API is missing or denied. The fallback needs the text to be selected.
    field?.focus();
    field?.select();
    return copySelection();
  }
}

function copySelection(): boolean {
  try {
    return document.execCommand('copy');
  } catch {
    return false;
  }
}
