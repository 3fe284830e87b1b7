/**
 * Enters or leaves full screen. If the browser refuses, the error is ignored and the slide stays in
 * its window.
 */
export function toggleFullScreen(): void {
  const change = document.fullscreenElement
    ? document.exitFullscreen()
    : document.documentElement.requestFullscreen();
  change.catch(() => {});
}
