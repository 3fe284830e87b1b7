/** Safari may read a download's address only after the click has returned, or after the user has agreed. */
const REVOKE_DELAY_MS = 60_000;

export function downloadFile(name: string, type: string, text: string | Blob): void {
  const url = URL.createObjectURL(new Blob([text], { type }));
  const link = document.createElement('a');
  link.href = url;
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(url), REVOKE_DELAY_MS);
}
