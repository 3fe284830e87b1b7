/**
 * How long a download's object URL stays valid. Safari may read the URL only after the click has
 * returned, or after the user has allowed the download.
 */
const REVOKE_DELAY_MS = 60_000;

export function downloadFile(name: string, type: string, text: string | Blob): void {
  const url = URL.createObjectURL(new Blob([text], { type }));
  const link = document.createElement('a');
  link.href = url;
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(url), REVOKE_DELAY_MS);
}
