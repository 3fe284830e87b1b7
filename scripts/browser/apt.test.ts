import { expect, test } from 'vitest';
import { CHROMIUM_PACKAGES, installWithApt } from './apt.ts';

async function install(machine, succeeds = (_line, _earlier) => true) {
  const commands = [];
  const run = (command, args) => {
    const line = [command, ...args].join(' ');
    const succeeded = succeeds(line, [...commands]);
    commands.push(line);
    return succeeded;
  };
  const installed = await installWithApt(CHROMIUM_PACKAGES, {
    hasApt: true,
    isRoot: false,
    ask: null,
    run,
    ...machine,
  });
  return { installed, commands };
}

const NOTHING = { installed: false, commands: [] };

test('nothing runs without a terminal to ask on', async () => {
  expect(await install({})).toEqual(NOTHING);
});

test.each(['', 'n', 'no', 'yesterday'])('nothing runs after the answer "%s"', async (answer) => {
  expect(await install({ ask: async () => answer })).toEqual(NOTHING);
});

test('nothing runs on a system without apt-get', async () => {
  expect(await install({ hasApt: false, isRoot: true })).toEqual(NOTHING);
});

test('sudo is used after a yes', async () => {
  const { installed, commands } = await install({ ask: async () => 'Y' });
  expect(installed).toBe(true);
  expect(commands.at(-1)).toMatch(/^sudo .*apt-get install .*chromium/);
});

test('a refused password is asked for once', async () => {
  const result = await install({ ask: async () => 'y' }, () => false);
  expect(result).toEqual({ installed: false, commands: ['sudo true'] });
});

test('root installs unattended on a new machine, which has no package lists', async () => {
  const isUpdate = (line) => line.endsWith('apt-get update');
  const { installed, commands } = await install(
    { isRoot: true },
    (line, earlier) => isUpdate(line) || earlier.some(isUpdate),
  );
  expect(installed).toBe(true);
  expect(commands.at(-1)).toMatch(/apt-get install -y .*chromium-headless-shell/);
  expect(commands.join()).not.toContain('sudo');
});
