// Finds browsers that are already installed.
import { existsSync, realpathSync } from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, join } from 'node:path';
import type { Browser } from './record.ts';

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

/** The Chromium-based browsers. */
export function systemBrowsers(): Browser[] {
  const found: Map<string, string> = new Map();
  for (const path of placesToLook()) {
    if (!existsSync(path)) continue;
    // Several paths may resolve to one program. Keep the first path instead of the resolved one,
    // because some programs depend on the name they are invoked by.
    const program = realpathSync(path);
    if (!found.has(program)) found.set(program, path);
  }
  return [...found.values()].map((executablePath) => ({ name: executablePath, executablePath }));
}

function placesToLook(): string[] {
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

/** Returns the path of the installed Firefox, if there is one. */
export const findFirefox = (): string | undefined =>
  [
    ...combine(onPath(), ['firefox-esr', 'firefox']),
    '/Applications/Firefox.app/Contents/MacOS/firefox',
    join(process.env.PROGRAMFILES ?? '', 'Mozilla Firefox', 'firefox.exe'),
  ].find(existsSync);

export const findCommand = (command: string): string | undefined =>
  combine(onPath(), [command]).find(existsSync);

const onPath = (): string[] =>
  (process.env.PATH ?? '').split(delimiter).filter((folder) => folder !== '');

function combine(folders: string[], names: string[]): string[] {
  return folders.flatMap((folder) => names.map((name) => join(folder, name)));
}
