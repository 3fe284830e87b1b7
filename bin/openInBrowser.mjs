import { spawn } from 'node:child_process';

/**
 * Opens the URL in the default browser, unless this is CI or there is no desktop.
 * `BROWSER=none` disables this. Failures are ignored, because the URL is printed anyway.
 * @param {string} address
 */
export function openInBrowser(address) {
  const opener = desktopOpener();
  if (opener === undefined) return;
  const [command, ...args] = opener;
  const child = spawn(command, [...args, address], {
    stdio: 'ignore',
    // On Windows a detached process gets a console window of its own.
    detached: process.platform !== 'win32',
  });
  child.on('error', () => {});
  child.unref();
}

/** @returns {[string, ...string[]] | undefined} */
function desktopOpener() {
  const { CI, BROWSER, DISPLAY, WAYLAND_DISPLAY } = process.env;
  if (CI || BROWSER === 'none') return undefined;
  if (process.platform === 'darwin') return ['open'];
  // `start` treats its first quoted argument as the window title.
  if (process.platform === 'win32') return ['cmd', '/c', 'start', ''];
  if (process.platform === 'linux' && (DISPLAY || WAYLAND_DISPLAY)) return ['xdg-open'];
  return undefined;
}
