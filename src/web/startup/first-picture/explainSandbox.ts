/**
 * Keeps only the true cause in the message of a page that has not started. A frame that is sandboxed
 * without `allow-same-origin` has no origin, and so can load neither the page's script nor its styles.
 */
export function explainSandbox(): void {
  const isSandboxed = origin === 'null' && location.protocol !== 'file:';
  for (const advice of document.querySelectorAll<HTMLElement>('.styles-missing p'))
    advice.hidden = advice.matches('.frame-cause') !== isSandboxed;
}
