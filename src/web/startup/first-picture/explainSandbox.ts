/**
 * Chooses which explanation to show in the message that appears when the app has not started. One
 * explanation is for an iframe that is sandboxed without `allow-same-origin`. Such a frame has no
 * origin, so it can load neither the app's script nor its styles.
 */
export function explainSandbox(): void {
  const isSandboxed = origin === 'null' && location.protocol !== 'file:';
  for (const advice of document.querySelectorAll<HTMLElement>('.styles-missing p'))
    advice.hidden = advice.matches('.frame-cause') !== isSandboxed;
}
