#!/usr/bin/env node
// The package's executable: serves the page or runs a subcommand.
import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { escapeControls, giveUp } from './giveUp.mjs';
import { askedPort, servePage } from './servePage.mjs';
import { watch } from './watch.mjs';

const USAGE = `usage: paxoscope                      serves the page on this machine and opens it
       paxoscope check FILE…          checks the log of your implementation
       paxoscope watch FILE…          shows a trace while it is written
       paxoscope scenario FILE…       plays scenarios and checks them
       paxoscope explore FILE…        tries every order of what can happen
       paxoscope linearizable FILE…   checks histories of calls
       paxoscope grade EXERCISE FILE… grades attempts at an exercise
       paxoscope puzzle FILE…         finds the shortest solutions of puzzles
       paxoscope reachable TABLE…     decides whether acceptors' votes can occur
       paxoscope COMMAND --help       describes a command
       paxoscope --version            prints the version

The environment variable PORT chooses the port. If BROWSER is none, no browser opens.`;

const COMMANDS = ['check', 'scenario', 'explore', 'linearizable', 'grade', 'puzzle', 'reachable'];

// Removes the subcommand's name, so that process.argv holds only its arguments.
const [command] = process.argv.splice(2, 1);

const findPage = () => fileURLToPath(built('dist'));

if (command === undefined) await servePage(findPage(), askedPort());
else if (command === 'watch')
  await watch('paxoscope watch', async () => ({
    page: findPage(),
    commands: fileURLToPath(built('dist-commands')),
  }));
else if (COMMANDS.includes(command)) await import(built(`dist-commands/${command}.js`).href);
else if (command === '--help' || command === '-h') console.log(USAGE);
else if (command === '--version') console.log(readVersion());
else giveUp(`${USAGE}\n\nThere is no command "${escapeControls(command)}".`, 2);

/** @returns {string} */
function readVersion() {
  return JSON.parse(readFileSync(new URL('../package.json', import.meta.url), 'utf8')).version;
}

/** @param {string} path */
function built(path) {
  const url = new URL(`../${path}`, import.meta.url);
  if (existsSync(url)) return url;
  const advice = command
    ? `run \`npm run --silent ${command} -- …\` with the same arguments`
    : '`npm start` builds the page and serves it';
  return giveUp(
    `This is not built here. Install the tarball that \`npm pack\` creates, which needs no install scripts. In a checkout, ${advice}.`,
    2,
  );
}
