import { spawnSync } from 'node:child_process';
import { cpSync, symlinkSync } from 'node:fs';
import { join, relative } from 'node:path';
import { expect, test } from 'vitest';
import { runCli, runCliJson } from '#testing/cli/runCli.testkit';
import { expandWildcards } from '../../bin/expandWildcards.mjs';
import { EXERCISE, fixture, writeFolder } from './submissions/submissions.testkit.ts';

test.each([['scenario'], ['explore'], ['linearizable'], ['grade', EXERCISE]])(
  '%s expands wildcards in names of files and folders',
  { tags: ['slow'] },
  async (command, ...before) => {
    const folder = writeFolder({ 'b/1.txt': '', 'a/2.txt': '', 'a/.3.txt': '', 'a/4.log': '' });
    const patterns = [join(folder, '?', '*.txt'), join(folder, '*', '4.log'), join(folder, '*.x')];
    const { lines } = await runCliJson(command, ...before, ...patterns);
    expect(lines.map(({ file }) => file)).toEqual(
      ['a/2.txt', 'b/1.txt', 'a/4.log', '*.x'].map((name) => join(folder, name)),
    );
  },
);

test('a wildcard matches a link to a folder, as it does in a shell', () => {
  const folder = writeFolder({ 'a/1.txt': '' });
  // On Windows, a junction needs no special rights.
  for (const link of ['b', 'c']) symlinkSync(join(folder, 'a'), join(folder, link), 'junction');
  expect(expandWildcards([join(folder, '*', '*.txt')])).toEqual(
    ['a', 'b', 'c'].map((name) => join(folder, name, '1.txt')),
  );
});

test('a wildcard skips a dangling link', () => {
  const folder = writeFolder({ 'a.json': '' });
  symlinkSync(join(folder, 'nowhere'), join(folder, 'latest.json'), 'junction');
  expect(expandWildcards([join(folder, '*.json')])).toEqual([join(folder, 'a.json')]);
});

test('a brace in a pattern matches only a brace', () => {
  const folder = writeFolder({ 'hw{3}/a{.txt': '', 'hw{3}/b.txt': '', 'hwx3}/a.txt': '' });
  for (const start of [folder, relative('.', folder), `${folder}/.`])
    expect(expandWildcards([`${start}/hw{3}/*`]).map((path) => relative(folder, path))).toEqual(
      ['a{.txt', 'b.txt'].map((name) => join('hw{3}', name)),
    );
});

test.each(['[ab]', '{a,b}', '+(a)', '!a', '#a'])('%s in a pattern is part of a name', (name) => {
  const folder = writeFolder({
    [`${name}/${name}1.txt`]: '',
    'a/a1.txt': '',
    [`${name}/a1.txt`]: '',
  });
  expect(expandWildcards([join(folder, name, `${name}*.txt`)])).toEqual([
    join(folder, name, `${name}1.txt`),
  ]);
});

test.each([[[]], [['watch']]])('the help of paxoscope %j suits any shell', (command) => {
  const args = ['bin/paxoscope.mjs', ...command, '--help'];
  const { stdout } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  expect(stdout).toContain('PORT');
  expect(stdout).not.toMatch(/\b[A-Z]+=\w/);
});

test.each([
  ['scenario', 0, [EXERCISE]],
  ['explore', 1, ['public/scenarios/bugs/accept-keeps-np.json']],
  ['linearizable', 2, [EXERCISE]],
  ['grade', 2, [EXERCISE, fixture('class.csv'), fixture('export.zip')]],
])(
  '%s prints the same in a process of its own',
  { tags: ['slow'] },
  async (command, status, args) => {
    const entry = [`src/cli/${command}.ts`];
    const spawned = spawnSync(process.execPath, [...entry, ...args], { encoding: 'utf8' });
    const { lines, errors } = await runCli(command, ...args);
    expect(spawned).toMatchObject({ status, stdout: `${lines.join('\n')}\n`, stderr: errors });
  },
);

test.each(['check', 'watch'])(
  'without a build, %s names the tarball and its npm script, and reports no violation',
  { tags: ['slow'] },
  (command) => {
    const checkout = writeFolder({ 'paxos.jsonl': '' });
    cpSync('bin', join(checkout, 'bin'), { recursive: true });
    const args = ['bin/paxoscope.mjs', command, 'paxos.jsonl'];
    const { stderr, status } = spawnSync(process.execPath, args, {
      cwd: checkout,
      encoding: 'utf8',
    });
    expect(stderr).toContain(`npm run --silent ${command} --`);
    expect(stderr).toContain('tarball');
    expect(status).toBe(2);
  },
);
