import { join } from 'node:path';
import { stringify } from 'csv-stringify/sync';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { runCli, runCliJson } from '#testing/cli/runCli.testkit';
import {
  EXERCISE,
  fixture,
  grade,
  HOMEWORK_LINK,
  invalid,
  LINK,
  NO_ATTEMPT,
  RECORDING,
  SOLVED,
  writeFolder,
} from './submissions.testkit.ts';
import { readClassTable } from './table.ts';

const HOLES = 'public/scenarios/course/06-holes-exercise.json';
const solved = (student: string): object => ({ student, verdict: 'solved' });
const A_HOMEWORK = { student: 'Student A', ...NO_ATTEMPT };

test.each<[string, string, number, object[]]>([
  [
    'open-quote.tsv',
    HOLES,
    1,
    [A_HOMEWORK, ...['Student B', 'Student C', 'Student D'].map(solved)],
  ],
  ['open-quote-never-closed.tsv', HOLES, 1, [A_HOMEWORK, solved('Student B'), solved('Student C')]],
  ['mail-with-bom.eml', HOLES, 0, [{ verdict: 'solved' }]],
  ['address-bar.txt', EXERCISE, 1, [NO_ATTEMPT]],
  [
    'form-german.csv',
    EXERCISE,
    1,
    [solved('a@example.org'), { student: 'b@example.org', verdict: 'not solved' }],
  ],
  ['link-in-question.csv', EXERCISE, 0, [solved('Student A, 101')]],
])('%s gives each student their own verdict', async (name, exercise, status, lines) => {
  expect(await runCliJson('grade', exercise, fixture(name))).toMatchObject({ status, lines });
});

const gradeList = (text: string): Promise<unknown[]> => grade({ 'a.csv': text }, 'a.csv');

describe('quotation marks', () => {
  const link = (row: number): string => `https://example.org/#run=1.row${row}.000000`;
  const HEADER = ['Name', 'Comment', 'Link'];
  const delimiters = fc.constantFrom('\t', ';', ',');
  const comments = (...pieces: string[]) =>
    fc.array(fc.string({ unit: fc.constantFrom(...pieces), maxLength: 5 }), { minLength: 2 });
  const toRows = (texts: string[]): string[][] => texts.map((text, i) => [`S${i}`, text, link(i)]);

  function readOwners(text: string): string[][] | string {
    const table = readClassTable('a.csv', text) ?? 'no table';
    if (typeof table === 'string') return table;
    return table.rows.map(({ student, cells }) => [student, cells.at(-1)]);
  }

  test('typed anywhere, they leave each row its own link, or the line is named', async () => {
    await fc.assert(
      fc.property(comments('"', 'a', ' '), delimiters, (texts, delimiter) => {
        const rows = toRows(texts);
        const read = readOwners([HEADER, ...rows].map((row) => row.join(delimiter)).join('\n'));
        const isPaired = texts.filter((text) => text.includes('"')).length > 1;
        if (isPaired && typeof read === 'string') expect(read).toMatch(/^line \d+: /);
        else expect(read).toEqual(rows.map(([name, , url]) => [name, url]));
      }),
    );
  });

  test('written by a spreadsheet, they are never refused', async () => {
    await fc.assert(
      fc.property(comments('"', 'a', ' ', ',', ';', '\n'), delimiters, (texts, delimiter) => {
        const rows = toRows(texts);
        const text = stringify([HEADER, ...rows], { delimiter });
        expect(readOwners(text)).toEqual(rows.map(([name, , url]) => [name, url]));
      }),
    );
  });

  test('a stray one does not disturb a quoted cell below it', async () => {
    const text = `Name,Comment,Link\nAnn,"hard,${HOMEWORK_LINK}\n"Park, Bo" ,"a,\nb",${LINK}\n"Cy,,${LINK}`;
    expect(await gradeList(text)).toMatchObject([
      { row: 2, student: 'Ann', ...NO_ATTEMPT },
      { row: 3, student: 'Park, Bo', ...SOLVED },
      { row: 4, student: '"Cy', ...SOLVED },
    ]);
  });

  test.each([
    [
      'line 2: a quotation mark is closed only on line 3',
      `Name,Note,Link\nAnn,"hard,${HOMEWORK_LINK}\nBo,5",${LINK}`,
    ],
    [
      'line 2: a quotation mark is closed only on line 3',
      `Name\tNote\tLink\nAnn\t"hard\t\nBo\t5"\t${LINK}`,
    ],
    [
      'line 4: a quotation mark is not closed',
      `Name,Link\r\nBo,"a\r\nb"\r\nAnn,"I liked "holes"\r\n${LINK}"`,
    ],
  ])('the list is refused: %s (%#)', async (message, text) => {
    expect(await gradeList(text)).toMatchObject([invalid(message)]);
  });

  test('a cell whose lines could also be rows is pointed out', async () => {
    const folder = writeFolder({ 'a.csv': `Name,Note,Link\nAnn,"Hello,\nwell, here",${LINK}` });
    expect(await runCli('grade', EXERCISE, join(folder, 'a.csv'))).toMatchObject({
      lines: [expect.stringMatching(/^solved .* Ann /)],
      errors: expect.stringContaining('line 2: a quotation mark joins it with line 3'),
    });
  });

  test("a recording's commas do not hide the list's semicolons", async () => {
    const rows = [
      ['Name', 'Answer'],
      ['Ann', RECORDING],
      ['Bo', HOMEWORK_LINK],
    ];
    expect(await gradeList(stringify(rows, { delimiter: ';' }))).toMatchObject([
      { student: 'Ann', ...SOLVED },
      { student: 'Bo', ...NO_ATTEMPT },
    ]);
  });
});

describe('a form names its students', () => {
  const QUESTION = `${HOMEWORK_LINK} → ?`;

  test.each([
    [
      'Marca temporal,Puntuación,Dirección de correo,Enlace',
      '1/10/2026 9:00,0 / 1,#@x.org',
      '#@x.org',
    ],
    ['Horodateur,Prénom,Nom,Lien', '01/10/2026,#,Lee', '#, Lee'],
    ['Id,Hora de inicio,Correo electrónico,Enlace', '7,9:00,#@x.org', '7, #@x.org'],
    ['タイムスタンプ,お名前は,リンク', '2026/10/01 9:00:00 午前 GMT+9,#', '#'],
    ['Kto,Adres,Odnośnik', '#,#@x.org', '#'],
    ['Zeitstempel,Matrikelnummer,Link', '01.10.2026,10', '10'],
    [`Zeitstempel,E-Mail-Adresse,${QUESTION}`, '01.10.2026,#@x.org', '#@x.org'],
    [`Name,${QUESTION}`, '#', '#'],
    [`Homework: ${HOMEWORK_LINK}\n\nName,Link`, '#', '#'],
  ])('under header %#', async (header, cells, student) => {
    const fill = (text: string, name: string): string => text.replaceAll('#', name);
    const text = `${header}\n${fill(cells, 'ann')},${LINK}\n${fill(cells, 'bo')},${HOMEWORK_LINK}`;
    expect(await gradeList(text)).toMatchObject([
      { student: fill(student, 'ann'), ...SOLVED },
      { student: fill(student, 'bo'), ...NO_ATTEMPT },
    ]);
  });

  test('a question with the link is no student, even if nobody answered', async () => {
    const text = `Zeit,Adresse,${QUESTION}\n10:00,ann@x.org,`;
    expect(await gradeList(text)).toEqual([{ file: expect.any(String), ...NO_ATTEMPT }]);
  });

  test('a code fence around the list is no student', async () => {
    const text = `\`\`\`csv\nName,Link\nAnn,${LINK}\n\`\`\``;
    expect(await gradeList(text)).toMatchObject([solved('Ann')]);
  });

  test('a student who answered twice is pointed out', async () => {
    const folder = writeFolder({ 'a.csv': `Name,Link\nAnn,\nBo,\nAnn,${LINK}` });
    const { lines, errors } = await runCli('grade', EXERCISE, join(folder, 'a.csv'));
    expect(lines).toHaveLength(3);
    expect(errors).toMatch(/^Ann has rows 2, 4 of .*\n3 submissions/);
  });

  test('a first row with words around its link is no header', async () => {
    const text = `Ann,Student,here is ${LINK}\nBo,Student,${HOMEWORK_LINK}`;
    expect(await gradeList(text)).toMatchObject([
      { student: 'Ann', ...SOLVED },
      { student: 'Bo', ...NO_ATTEMPT },
    ]);
  });

  test("a single row does not rename a student's file in a class", async () => {
    const files = { 'ann.csv': `Name,Link\nBo,${LINK}`, 'bo.txt': LINK };
    expect(await grade(files, '.')).toMatchObject([{ student: 'ann.csv' }, { student: 'bo.txt' }]);
  });
});
