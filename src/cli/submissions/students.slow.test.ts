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
  NO_ATTEMPT,
  RECORDING,
  SOLVED,
  under,
  zip,
} from './submissions.testkit.ts';

// The exports of course platforms.

test.each([
  ['gradescope.zip', ['Student A', 'Student B']],
  ['canvas.zip', ['studenta_101', 'studentb_102']],
])('%s has two named students who solved it', async (name, students) => {
  expect(await runCliJson('grade', EXERCISE, fixture(name))).toMatchObject({
    status: 0,
    lines: students.map((student) => ({ student, ...SOLVED })),
  });
  expect((await runCli('grade', EXERCISE, fixture(name))).lines).toEqual(
    students.map((student) => expect.stringContaining(student)),
  );
});

test('the id follows the row, even if only a later argument has ids', async () => {
  const files = ['link.txt', 'gradescope.zip'].map(fixture);
  const { lines } = await runCli('grade', EXERCISE, ...files, '--csv');
  expect(lines[0]).toBe('\ufeffstudent,verdict,actions,par,message,file,row,id,name,email');
  expect(lines.slice(1).map((line) => line.split(',').at(-3))).toEqual(['', '"5010"', '"5020"']);
});

const PACKINGS: [string, (files: Files) => Promise<unknown[]>][] = [
  ['a folder', (files) => grade(under('class/', files), 'class')],
  ['all entries of a folder', (files) => grade(under('class/', files), 'class/*')],
  ['a zip file', (files) => grade({ 'a.zip': zip(files) }, 'a.zip')],
  ['a zipped folder', (files) => grade({ 'a.zip': zip(under('class/', files)) }, 'a.zip')],
];

describe.each(PACKINGS)('in %s', (_, gradeAll) => {
  test.each([
    ['student ids', ":name: Al, :sid: '007'", ':name: Bo, :email: b@x.org', ['007', 'b@x.org']],
    ['namesakes', ':name: Al, :email: a@x.org', ':name: Al', ['a@x.org', 'submission_2']],
    ['neither', ":name: Al, :sid: ''", ':name: Bo, :email: b@x.org', [undefined, undefined]],
  ])('Gradescope gives ids only for student ids or namesakes: %s', async (_, a, b, ids) => {
    const metadata = [a, b].map((it, i) => `submission_${i + 1}:\n  :submitters:\n  - { ${it} }\n`);
    const lines = await gradeAll({
      'submission_metadata.yml': metadata.join(''),
      'submission_1/link.txt': LINK,
      'submission_2/link.txt': HOMEWORK_LINK,
    });
    expect(lines.map(({ id }) => id)).toEqual(ids);
  });

  test('Gradescope gives each submitter a verdict', async () => {
    const metadata = `---
submission_1:
  :submitters:
  - :name: "Zo\\xEB O'Neil: Jr"
    :sid: '007'
  - :email: bo@example.org
    :name:
  :created_at: &1 2026-10-01 10:00:00.000000000 Z
  :history:
  - :submitters:
    - :name: Former Member
    :created_at: *1
submission_2:
  :submitters:
  - :name: No
submission_3:
  :submitters:
  - :name: Di
`;
    const files = {
      'submission_metadata.yml': metadata,
      'submission_1/link.txt': LINK,
      'submission_2/link.txt': HOMEWORK_LINK,
      'submission_4/link.txt': LINK,
    };
    expect(await gradeAll(files)).toMatchObject([
      { student: "Zoë O'Neil: Jr", ...SOLVED },
      { student: 'bo@example.org', ...SOLVED },
      { student: 'No', ...NO_ATTEMPT },
      { student: 'submission_4', ...SOLVED },
      { student: 'Di', ...invalid('no files') },
    ]);
  });

  test("Canvas's files are joined by user", async () => {
    const files = {
      'liwei_101_9001_attempt.json': RECORDING,
      'liwei_101_9002_hw_2_3_notes.txt': 'Hello',
      'liwei_102_text.html': `<p>${HOMEWORK_LINK}</p>`,
      'müllerzoë_LATE_103_9003_Screen Shot.png': '',
      'müllerzoë_LATE_103_9004_link.txt': LINK,
    };
    expect(await gradeAll(files)).toMatchObject([
      { student: 'liwei_101', ...SOLVED },
      { student: 'liwei_102', ...NO_ATTEMPT },
      { student: 'müllerzoë_103', ...SOLVED },
    ]);
  });

  test("Moodle's files are joined by user", async () => {
    const files = {
      'Ann Lee_7_assignsubmission_file_link.txt': LINK,
      'Ann Lee_7_assignsubmission_onlinetext_onlinetext.html': '<p>See the file.</p>',
    };
    expect(await gradeAll(files)).toMatchObject([{ student: 'Ann Lee_7', ...SOLVED }]);
  });
});

test.each([
  ['a: [', 'line 1'],
  ['submission_1: Ann', '":submitters"'],
])('damaged Gradescope metadata is reported beside the verdicts: %s', async (text, reason) => {
  const files = { 'submission_metadata.yml': text, 'submission_1/link.txt': LINK };
  expect(await grade(files, '.')).toMatchObject([
    { student: 'submission_1', ...SOLVED },
    { student: 'submission_metadata.yml', ...invalid(reason) },
  ]);
});

test('an anonymous export of Canvas is joined too', async () => {
  const files = { anon_Ab3x9_1_a: LINK, anon_Ab3x9_2_b: 'Hi', LATE_anon_77zzQ_3_a: HOMEWORK_LINK };
  expect(await grade(files, '.')).toMatchObject([
    { student: 'anon_Ab3x9', ...SOLVED },
    { student: 'anon_77zzQ', ...NO_ATTEMPT },
  ]);
});

test.each([
  [['hw_2_101_ann.txt', 'hw_2_102_bo.txt']],
  [['hw_2_101_ann.txt', 'hw_2_102_bo.md']],
  [['cs_505_9001_ann.txt', 'cs_505_9002_bo.txt']],
  [['hw_1_101_ann.txt', 'hw_1_102_bo.txt', 'hw_2_103_cy.txt']],
  [['hw_2_101_ann.txt', 'hw_2_102_bo.txt', 'lab_2_103_cy.txt']],
  [['attempt_2026_10_01.txt', 'attempt_2026_10_02.txt', 'b_1_1_c.txt', 'd', 'e', 'f']],
])("names that only resemble Canvas's stay apart: %j", async (names) => {
  const files = Object.fromEntries(names.map((name, i) => [name, i ? LINK : HOMEWORK_LINK]));
  expect(await grade(files, '.')).toMatchObject(
    names.map((student, i) => ({ student, ...(i ? SOLVED : NO_ATTEMPT) })),
  );
});
