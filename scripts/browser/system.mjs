// Finds browsers that are already installed.
import { spawnSync } from 'node:child_process';
import { existsSync, realpathSync } from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, join } from 'node:path';

/** The headless shell comes first: same engine, but pages open several times faster. */
const COMMANDS = [
  'chromium-headless-shell',
  'google-chrome-stable',
  'google-chrome',
  'chromium',
  'chromium-browser',
  'microsoft-edge-stable',
  'microsoft-edge',
];

const MAC_APPLICATIONS = [
  'Google Chrome.app/Contents/MacOS/Google Chrome',
  'Chromium.app/Contents/MacOS/Chromium',
  'Microsoft Edge.app/Contents/MacOS/Microsoft Edge',
];

const WINDOWS_PROGRAMS = [
  'Google\\Chrome\\Application\\chrome.exe',
  'Chromium\\Application\\chrome.exe',
  'Microsoft\\Edge\\Application\\msedge.exe',
];

/**
 * The Chromium-based browsers.
 * @returns {import('./record.mjs').Browser[]}
 */
export function systemBrowsers() {
  /** @type {Map<string, string>} */
  const found = new Map();
  for (const path of placesToLook()) {
    if (!existsSync(path)) continue;
    // Several paths may resolve to one program. Keep the first path instead of the resolved one,
    // because some programs depend on the name they are invoked by.
    const program = realpathSync(path);
    if (!found.has(program)) found.set(program, path);
  }
  return [...found.values()].map((executablePath) => ({ name: executablePath, executablePath }));
}

/** @returns {string[]} */
function placesToLook() {
  const { env, platform } = process;
  if (platform === 'darwin')
    return combine(['/Applications', `${homedir()}/Applications`], MAC_APPLICATIONS);
  if (platform === 'win32') {
    const folders = [env.PROGRAMFILES, env['PROGRAMFILES(X86)'], env.LOCALAPPDATA];
    return combine(
      folders.filter((folder) => folder !== undefined),
      WINDOWS_PROGRAMS,
    );
  }
  return COMMANDS.flatMap((command) => combine([...onPath(), '/usr/bin', '/snap/bin'], [command]));
}

/** Playwright sends commands that an older Firefox does not know. */
const MIN_FIREFOX_VERSION = 143;

/**
 * The first Firefox that Playwright can drive, or else why there is none.
 * @param {string[]} [installed]
 * @param {(path: string) => string} [readVersion]
 * @returns {{ path?: string, reason?: string }}
 */
export function findFirefox(installed = listFirefoxes(), readVersion = printVersion) {
  const versions = installed.map((path) => Number(/\d+/.exec(readVersion(path))?.[0]));
  const path = installed[versions.findIndex((version) => version >= MIN_FIREFOX_VERSION)];
  if (path) return { path };
  const found = versions.map((version) => version || 'an unknown version').join(', ') || 'none';
  return { reason: `Playwright needs Firefox ${MIN_FIREFOX_VERSION} or newer; found ${found}` };
}

/** @returns {string[]} */
const listFirefoxes = () =>
  [
    ...combine(onPath(), ['firefox', 'firefox-esr']),
    '/Applications/Firefox.app/Contents/MacOS/firefox',
    join(process.env.PROGRAMFILES ?? '', 'Mozilla Firefox', 'firefox.exe'),
  ].filter(existsSync);

/** @param {string} path */
const printVersion = (path) => spawnSync(path, ['--version'], { encoding: 'utf8' }).stdout ?? '';

/**
 * @param {string} command
 * @returns {string | undefined}
 */
export const findCommand = (command) => combine(onPath(), [command]).find(existsSync);

/** @returns {string[]} */
const onPath = () => (process.env.PATH ?? '').split(delimiter).filter((folder) => folder !== '');

/**
 * @param {string[]} folders
 * @param {string[]} names
 */
function combine(folders, names) {
  return folders.flatMap((folder) => names.map((name) => join(folder, name)));
}
