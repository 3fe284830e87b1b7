/**
 * Shows only the applicable explanation in the message that appears when the app has not started.
 * An iframe that is sandboxed without `allow-same-origin` has no origin, so it can load neither the
 * app's script nor its styles.
 */
export function explainSandbox(): void {
  const isSandboxed = origin === 'null' && location.protocol !== 'file:';
  for (const advice of document.querySelectorAll<HTMLElement>('.styles-missing p'))
    advice.hidden = advice.matches('.frame-cause') !== isSandboxed;
}
