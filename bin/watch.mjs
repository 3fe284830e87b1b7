import { statSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { escapeControls, giveUp } from './giveUp.mjs';
import { askedPort, servePage } from './servePage.mjs';
import { watchedFiles } from './watchedFiles.mjs';

const usage = (/** @type {string} */ called) => `usage: ${called} FILE…`;

const HELP = `Serves the page on this machine, and shows in it what your servers write into the files, as it arrives. Several files are
one run. The picture stops at the first line that breaks a safety property.

A file need not be there yet. When it is begun anew, so is the picture.

PORT=8080 asks for that port. BROWSER=none opens no browser.`;

/**
 * Runs the `watch` command with this process's arguments.
 * @param {string} called the command's name in usage messages
 * @param {() => string | Promise<string>} findPage returns the folder of the built page
 */
export async function watch(called, findPage) {
  const paths = watchedPaths(called);
  const port = askedPort();
  await servePage(await findPage(), port, { hash: '#watch', answer: watchedFiles(paths) });
}

/** @param {string} called */
function watchedPaths(called) {
  const misused = (/** @type {string} */ reason) =>
    giveUp(`${usage(called)}\n${escapeControls(reason)}; --help says more`, 2);
  const { values, positionals } = readArguments(misused);
  if (values.help) {
    console.log(`${usage(called)}\n\n${HELP}`);
    process.exit();
  }
  if (positionals.length === 0) misused('no file is named');
  for (const path of positionals) {
    const found = statOf(path, misused);
    if (found && !found.isFile()) misused(`${path} is no file`);
  }
  return positionals;
}

/**
 * @param {string} path
 * @param {(reason: string) => never} misused
 */
function statOf(path, misused) {
  try {
    return statSync(path, { throwIfNoEntry: false });
  } catch (error) {
    return misused(/** @type {Error} */ (error).message);
  }
}

/** @param {(reason: string) => never} misused */
function readArguments(misused) {
  try {
    return parseArgs({
      allowPositionals: true,
      options: { help: { type: 'boolean', short: 'h' } },
    });
  } catch (error) {
    return misused(/** @type {Error} */ (error).message);
  }
}
