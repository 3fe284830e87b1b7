import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { describe, expect, test } from 'vitest';
import { runCli } from '#testing/cli/runCli.testkit';
import {
  EXERCISE,
  grade,
  HOMEWORK_LINK,
  LINK,
  SOLVED,
  writeFolder,
} from './submissions.testkit.ts';
import { readClassTable } from './table.ts';

const getIdentity = ({ id, name, email }) => ({ id, name, email });

test.each([
  ['Moodle', 'Ann_B Lee_7_assignsubmission_file_a.txt', { id: '7', name: 'Ann_B Lee' }],
  ['Canvas', 'leeann_LATE_12345_link.html', { id: '12345', name: 'leeann' }],
  ['Blackboard', 'Homework_3_ab123_attempt_2026-10-04-12-30-11_a_b.txt', { id: 'ab123' }],
  ['no platform', 'ann_101.txt', {}],
])('the name of a file from %s gives its student', async (_, file, identity) => {
  expect((await grade({ [file]: LINK }, '.')).map(getIdentity)).toEqual([identity]);
});

test.each([
  [
    'the only student of Canvas',
    ['leeann_101_9001_a.txt', 'leeann_101_9002_b.md'],
    [['101', 'leeann']],
  ],
  [
    'a late copy from Canvas',
    ['leeann_101_9001_a.txt', 'leeann_LATE_101_9005_a.txt', 'bo_102_9003_a.txt'],
    [
      ['102', 'bo'],
      ['101', 'leeann'],
    ],
  ],
  [
    'numbered groups of Canvas',
    ['team_1_101_9001_a.txt', 'team_1_101_9002_b.txt', 'team_2_102_link.html'],
    [
      ['101', 'team_1'],
      ['102', 'team_2'],
    ],
  ],
  [
    'the default group of Moodle',
    [
      'Default group_assignsubmission_file/a.txt',
      'Default group_assignsubmission_onlinetext/a.html',
    ],
    [[undefined, 'Default group']],
  ],
])('%s: one row each', async (_, names, rows) => {
  const lines = await grade(Object.fromEntries(names.map((name) => [name, LINK])), '.');
  expect(lines.map(({ id, name, verdict }) => [id, name, verdict])).toEqual(
    rows.map((row) => [...row, 'solved']),
  );
});

test('the CSV appends id, name and email to the released columns', async () => {
  const folder = writeFolder({
    'submission_metadata.yml': 'one:\n  :submitters:\n  - { :name: "=Al", :email: a@x.org }\n',
    'one/link.txt': LINK,
  });
  const { lines } = await runCli('grade', EXERCISE, folder, '--csv');
  expect(parse(lines.join('\n'), { bom: true })).toEqual([
    ['student', 'verdict', 'actions', 'par', 'message', 'file', 'row', 'id', 'name', 'email'],
    ["'=Al", 'solved', '6', '6', '', join(folder, 'one'), '', '', "'=Al", 'a@x.org'],
  ]);
});

test.each([
  ['name,id,sis_id', 'Ann Lee,101,00123', { id: '101', name: 'Ann Lee' }],
  [
    'First name,Last name,ID number,Email address',
    'Ann,Lee,007,a@x.org',
    { id: '007', name: 'Ann Lee', email: 'a@x.org' },
  ],
  ['Username,Last Name,First Name', 'alee,Lee,Ann', { id: 'alee', name: 'Lee Ann' }],
  ['ID,Email,Name,Student ID', '1,a@x.org,Ann,s77', { id: 's77', name: 'Ann', email: 'a@x.org' }],
  ['Email,Name', 'anonymous,Ann', { name: 'Ann' }],
  ['Name,ID number,Username', 'Ann,,a@x.org', { id: 'a@x.org', name: 'Ann', email: 'a@x.org' }],
  ['Zeit,E-Mail-Adresse,Matrikelnummer', '10:00,a@x.org,101', { id: '101', email: 'a@x.org' }],
  ['Student', '4711', { id: '4711' }],
])('a class list with the columns %s', (header, row, identity) => {
  const { rows } = readClassTable('class.csv', `${header},Link\n${row},${LINK}\n`);
  expect(rows.map((it) => it.identity)).toEqual([identity]);
});

describe('a receipt of Blackboard', () => {
  const getName = (user, end = '.txt') => `HW_3_${user}_attempt_2026-10-04-12-30-11${end}`;
  const getReceipt = (text) => `Name: Ann Lee (a_lee)\r\nAssignment: HW_3\r\n\r\n${text}\r\n`;
  const FILE = { [getName('a_lee', '_link.txt')]: LINK };

  test.each([
    ['no link', 'There is no student submission text data for this assignment.'],
    ['only the homework', HOMEWORK_LINK],
  ])('with %s is skipped beside a file, and names its student', async (_, text) => {
    expect(await grade({ [getName('a_lee')]: getReceipt(text), ...FILE }, '.')).toMatchObject([
      { student: getName('a_lee', '_link.txt'), id: 'a_lee', name: 'Ann Lee', ...SOLVED },
    ]);
  });

  test.each([
    ['an attempt', LINK, 'solved'],
    ['a damaged attempt', LINK.slice(0, -40), 'invalid'],
  ])('with %s is graded, in one row with the files', async (_, text, verdict) => {
    const notes = { [getName('a_lee', '_a.txt')]: 'Hello', [getName('a_lee', '_b.txt')]: 'Bye' };
    const lines = await grade({ [getName('a_lee')]: getReceipt(text), ...notes }, '.');
    expect(lines).toMatchObject([{ id: 'a_lee', verdict }]);
  });

  test.each([
    [HOMEWORK_LINK, LINK, 'solved'],
    [LINK, HOMEWORK_LINK, 'not solved'],
  ])('counts only in the latest attempt (%#)', async (first, second, verdict) => {
    const later = getName('a_lee').replace('-10-04-', '-11-01-');
    const files = { [getName('a_lee', '_link.txt')]: first, [later]: getReceipt(second) };
    expect(await grade(files, '.')).toMatchObject([{ id: 'a_lee', name: 'Ann Lee', verdict }]);
  });

  test('is reported if its student has handed in no file', async () => {
    const files = { [getName('bo')]: 'Name: Bo (bo)', [getName('bo').replace('-11.', '-12.')]: '' };
    const lines = await grade({ ...files, ...FILE }, '.');
    expect(lines.filter(({ id }) => id === 'bo')).toMatchObject([{ verdict: 'invalid' }]);
  });
});
