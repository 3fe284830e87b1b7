import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { runCli, runCliJson } from '#testing/cli/runCli.testkit';
import {
  EXERCISE,
  type Files,
  fixture,
  grade,
  HOMEWORK_LINK,
  invalid,
  LINK,
  RECORDING,
  SOLVED,
  under,
  writeFolder,
  zip,
} from './submissions.testkit.ts';

// The forms in which a whole class arrives.

const NO_LINK = invalid('expected a recording');

describe('a folder or zip file', () => {
  test.each([
    ['export', ['Ann Lee_101', 'Bo Park_102']],
    ['export.zip', ['ann.txt', 'bo.json']],
  ])('%s has two students who solved it', async (name, students) => {
    expect(await runCliJson('grade', EXERCISE, fixture(name))).toMatchObject({
      status: 0,
      lines: students.map((student) => ({ student, ...SOLVED })),
    });
  });

  test('two classes stay classes', async () => {
    const { lines } = await runCliJson('grade', EXERCISE, fixture('export'), fixture('export.zip'));
    expect(lines).toMatchObject([SOLVED, SOLVED, SOLVED, SOLVED]);
  });

  const { script, ...rest } = JSON.parse(RECORDING);
  const UNFINISHED = JSON.stringify({ ...rest, script: script.slice(0, -3) });
  const CLASS = {
    'Ann/link.txt': LINK,
    'Ann/more/attempt.json': RECORDING,
    'Ann/notes.docx': '',
    'Bo/': '',
    'Cy/cut.txt': LINK.slice(0, 200),
    'Cy/screen.png': '',
    'Di/homework.txt': HOMEWORK_LINK,
    'Di/try.json': UNFINISHED,
    'Ed/a.json': UNFINISHED,
    'Ed/b.txt': LINK,
    'Flo.zip': zip({ 'attempt.json': RECORDING, 'readme.txt': 'Hello' }),
    'Zoë_7_assignsubmission_file/attempt.json': RECORDING,
    'Zoë_7_assignsubmission_onlinetext/onlinetext.html': '<p>See the file.</p>',
    '.DS_Store': '',
  };

  test.each<[string, Files, string]>([
    ['a folder', under('class/', CLASS), 'class'],
    ['all entries of a folder', under('class/', CLASS), 'class/*'],
    ['a zip file', { 'class.zip': zip(CLASS) }, 'class.zip'],
    [
      'a zipped folder',
      { 'class.zip': zip({ ...under('class/', CLASS), '__MACOSX/class/._Ann': '' }) },
      'class.zip',
    ],
  ])('%s gives each student one verdict', async (_, files, argument) => {
    expect(await grade(files, argument)).toMatchObject([
      { student: 'Ann', ...SOLVED },
      { student: 'Bo', ...invalid('the folder is empty') },
      invalid('cut.txt: the link is damaged or cut off; screen.png: this is an image'),
      { student: 'Di', verdict: 'not solved', message: expect.stringMatching(/after [1-5] act/) },
      { student: 'Ed', ...invalid('found several: a.json, b.txt') },
      { file: expect.stringMatching(/Flo\.zip$/), ...SOLVED },
      { student: 'Zoë_7', ...SOLVED },
    ]);
  });

  test('a class within a class is not taken for one student', async () => {
    const files = { ...under('a/', { 1: LINK, 2: LINK, 3: LINK }), b: LINK };
    expect(await grade(files, '.')).toMatchObject([invalid('attempts in 3 files'), SOLVED]);
  });

  test('the exercise in the same folder is no submission', async () => {
    const folder = writeFolder({ 'hw.json': readFileSync(EXERCISE), ann: LINK, bo: LINK });
    const { lines } = await runCliJson('grade', join(folder, 'hw.json'), folder);
    expect(lines.map(({ student }) => student)).toEqual(['ann', 'bo']);
  });

  const emptyFiles = (count: number): Files =>
    Object.fromEntries(Array.from({ length: count }, (_, i) => [i, '']));

  /** Changes a 4-byte field of the first entry in the zip file's directory. */
  function patch(archive: Buffer, offset: number, value: number): Buffer {
    archive.writeUInt32LE(value, archive.indexOf('PK\x01\x02') + offset);
    return archive;
  }
  const [FLAGS, CHECKSUM, SIZE] = [8, 16, 24];

  test.each<[string, () => Uint8Array]>([
    ['the zip file is empty', () => zip({})],
    ['damaged or cut off', () => zip({ a: LINK }).subarray(0, 500)],
    ['the zip file is damaged', () => patch(zip({ a: LINK }), CHECKSUM, 0)],
    ['has a password', () => patch(zip({ a: LINK }), FLAGS, 0x80001)],
    ['at most 10000 entries', () => zip(emptyFiles(10_001), 0)],
    ['at most 1000 entries', () => zip({ 'a.zip': zip(emptyFiles(1001), 0) })],
    ['unpacks to at most 256 MiB', () => patch(zip({ a: LINK }), SIZE, 256 * 2 ** 20 + 1)],
    ['at most 20 MiB', () => zip({ 'a.zip': patch(zip({ a: LINK }), SIZE, 21 * 2 ** 20) })],
    ['at most 5 MiB', () => patch(zip({ a: LINK }), SIZE, 5 * 2 ** 20 + 1)],
    ['too many bytes', () => patch(zip({ a: LINK }), SIZE, 10)],
    ['nested too deeply', () => zip({ 'a.zip': zip({ 'b.zip': zip({ c: LINK }) }) })],
  ])('a zip file is invalid: %s', async (message, create) => {
    expect(await grade({ 'class.zip': create() }, 'class.zip')).toMatchObject([invalid(message)]);
  });

  test("one student's files are limited, and the others are still graded", async () => {
    const files = { 'class.zip': zip({ ...under('ann/', emptyFiles(1001)), bo: LINK }, 0) };
    expect(await grade(files, 'class.zip')).toMatchObject([invalid('at most 1000 files'), SOLVED]);
  });
});

describe('a class list', () => {
  test('gives a verdict for each row, and a total', async () => {
    const file = fixture('class.csv');
    const reason = 'expected a recording, or a link that contains "run="';
    expect(await runCli('grade', EXERCISE, file)).toEqual({
      status: 2,
      lines: [
        `solved  ${file}:2 Ann  6 actions, par 6`,
        `invalid  ${file}:3 Bo  ${reason}`,
        `invalid  ${file}:4 Cy  ${reason}`,
      ],
      errors: '3 submissions: 1 solved, 0 not solved, 2 invalid\n',
    });
  });

  const quote = (text: string): string => `"${text.replaceAll('"', '""')}"`;

  test.each<[string, string | Uint8Array]>([
    ['semicolons.csv', `sep=;\r\nName;Link\r\nBo;no, sorry\r\nZoë;${LINK}\r\n;\r\n`],
    ['title.csv', `Homework 2,\nDue,Friday\n\nStudent,Answer\nBo,\n\nZoë,${LINK}`],
    ['no header.csv', `Bo,\nZoë,${LINK}`],
    ['names last.csv', `Time,Link,File name,Your name\n1,,a,Bo\n2,${LINK},b,Zoë`],
    ['recording.csv', `Name,Answer\nBo,\nZoë,${quote(RECORDING)}`],
    ['html.csv', `Name,Answer\nBo,\nZoë,${quote(`<a href="${LINK}">here</a>`)}`],
    ['two columns.csv', `Name,Task,Answer\nBo,,\nZoë,${HOMEWORK_LINK},${LINK}`],
    ['unicode.txt', Buffer.from(`\ufeffNom\tLien\r\nBo\t\r\nZoë\t${LINK}\r\n`, 'utf16le')],
    ['no extension', `Name,Link\nBo,\nZoë,${LINK}`],
    ['zipped.zip', zip({ 'answers.csv': `Name,Link\nBo,\nZoë,${LINK}` })],
  ])('is read from %s', async (name, content) => {
    expect(await grade({ [name]: content }, name)).toMatchObject([
      { student: 'Bo', ...NO_LINK },
      { student: 'Zoë', ...SOLVED },
    ]);
  });

  test.each([
    ['Windows-1252', Buffer.from(`Name,Link\nBo,\nZoë,${LINK}`, 'latin1'), /line 3.*CSV UTF-8/],
    [
      'Windows-1251',
      Buffer.from(`Name,Link\n\xc8\xe2\xe0\xed,${LINK}`, 'latin1'),
      /line 2.*CSV UTF-8/,
    ],
    ['UTF-16 without a mark', Buffer.from(`Name,Link\nZoë,${LINK}`, 'utf16le'), /byte-order mark/],
  ])('in %s is refused, so that no name is garbled', async (_, content, message) => {
    expect(await grade({ 'a.csv': content }, 'a.csv')).toEqual([
      {
        file: expect.stringContaining('a.csv'),
        verdict: 'invalid',
        message: expect.stringMatching(message),
      },
    ]);
  });

  test.each([`Link\n\n${LINK}\n\n`, `Name,Link\n,\nAnn,${LINK}\n`])(
    'an empty row is invalid (%#)',
    async (text) => {
      expect(await grade({ 'a.csv': text }, 'a.csv')).toMatchObject([
        { row: 2, ...invalid('the row is empty') },
        { row: 3, ...SOLVED },
      ]);
    },
  );

  test('a guessed header is pointed out', async () => {
    const folder = writeFolder({ 'a.csv': `Bo,sorry\nAnn,${LINK}\nCy,${LINK}` });
    const { errors } = await runCli('grade', EXERCISE, join(folder, 'a.csv'));
    expect(errors).toMatch(/^Row 1 of .*a\.csv is taken as the header/);
  });

  test.each([
    ['at most 1000 columns', LINK + ','.repeat(1000)],
    ['at most 10000 rows', `Ann,${LINK}\n${'Bo,\n'.repeat(10_000)}`],
  ])('is invalid as a whole: %s', async (message, text) => {
    expect(await grade({ 'a.csv': text }, 'a.csv')).toMatchObject([invalid(message)]);
  });
});

describe('--csv', () => {
  test("prints a row for each student, in which no student's text is a formula", async () => {
    const names = ['=1+1', '+1', '-1', '@A1', '"Lee, ""Ann""\n;=1"'];
    const list = ['Name,Link', ...names.map((name) => `${name},${LINK}`)].join('\n');
    const file = join(writeFolder({ 'a.csv': list }), 'a.csv');
    const printed = ["'=1+1", "'+1", "'-1", "'@A1", 'Lee, ""Ann""\\u000a;=1'];
    expect((await runCli('grade', EXERCISE, file, '--csv')).lines).toEqual([
      '\ufeffstudent,verdict,actions,par,message,file,row',
      ...printed.map((name, i) => `"${name}","solved",6,6,,"${file}",${i + 2}`),
    ]);
  });

  test('names a student after the file', async () => {
    const file = join(writeFolder({ '=ann.txt': HOMEWORK_LINK }), '=ann.txt');
    expect((await runCli('grade', EXERCISE, file, '--csv')).lines[1]).toBe(
      `"'=ann.txt","not solved",,,"this is the homework link, not an attempt: after solving it, choose ""Hand in""","${file}",`,
    );
  });

  test('cannot be combined with --json', async () => {
    const errors = expect.stringContaining('either --csv or --json');
    const output = await runCli('grade', EXERCISE, LINK, '--csv', '--json');
    expect(output).toEqual({ status: 2, lines: [], errors });
  });
});
