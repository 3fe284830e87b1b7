import { expect, test } from 'vitest';
import { readPaste } from '#coursework/log-setup/paste/readPaste';
import { getValueBadge } from '#engine/narration/facts/valueBadges';
import { createSandboxScenario } from '#engine/session/sandbox/newRun';
import { buildScenario, typeLog } from '#testing/engine/randomLogs.testkit';
import { getCellLooks, getFirstDraft, toDraft, toTypedLog, withPaste } from './logDraft.ts';

const FIRST = { server: 1, column: 0 };
const listTexts = (draft) => toTypedLog(draft).rows.map((row) => row.map(({ text }) => text));

function paste(text, from = FIRST, draft = toDraft('multi')) {
  const read = readPaste(text, { ...draft, ...from });
  return typeof read === 'string' ? read : withPaste(draft, read);
}

test('the grid opens empty, or with the log that was typed for this run', () => {
  expect(listTexts(getFirstDraft(createSandboxScenario()))).toEqual([[], [], []]);
  const typed = typeLog(['put(a,1)', '', ''], { crashed: [2], successor: 3 });
  const { rows, ...choices } = toTypedLog(getFirstDraft(buildScenario('multi', typed)));
  expect(rows).toEqual([[{ text: 'put(a,1)', decided: false }], [], []]);
  expect(choices).toEqual({ crashed: [2], successor: 3 });
});

test('pasted rows fill the grid from their cell on, and their holes empty cells', () => {
  const draft = paste('X, X, X\nX, X, X');
  expect(listTexts(paste('_, A\nB', { server: 2, column: 1 }, draft))).toEqual([
    ['X', 'X', 'X'],
    ['X', '', 'A'],
    ['', 'B'],
  ]);
});

test('a whole table replaces the grid and its ticks, and a named row replaces only that row', () => {
  const draft = toDraft('multi', typeLog(['X! | X!', 'X! | X!', 'X!', 'X', 'X'], { crashed: [1] }));
  expect(toTypedLog(paste('S1: A\nS2: B', { server: 3, column: 4 }, draft))).toEqual({
    rows: [[{ text: 'A' }], [{ text: 'B' }], []],
    crashed: [],
  });
  const { rows, crashed } = toTypedLog(paste('S2: A', FIRST, draft));
  expect([rows[0], rows[1], crashed]).toEqual([draft.rows[0], [{ text: 'A' }], [1]]);
});

test('a fourth pasted row adds servers, and rows that do not fit are refused whole', () => {
  expect(listTexts(paste('A\nA\nA\nB'))).toEqual([['A'], ['A'], ['A'], ['B'], []]);
  expect(paste('A\nA\nA\nA\nA\nA')).toMatch(/^The rows do not fit/);
  expect(paste('A, B', { server: 1, column: 7 })).toMatch(/^The rows do not fit/);
});

test('fewer servers hide their rows and choices, and more servers bring them back', () => {
  const five = { ...paste('S5: A'), crashed: [4], successor: 5 };
  expect(toTypedLog({ ...five, size: 3 })).toEqual({ rows: [[], [], []], crashed: [] });
  expect(toTypedLog(five)).toMatchObject({ crashed: [4], successor: 5 });
});

test('a value has the same colour in the grid and in the run', () => {
  const typed = typeLog(['B 2.S1 | no-op | get a', '', 'put(a,1) 1.S3 | _ | _ | C']);
  const scenario = buildScenario('basic', typed);
  const colours = getCellLooks(toDraft('basic', typed)).flatMap((column) =>
    column.flatMap(({ colour }) => colour ?? []),
  );
  expect(colours).toEqual(
    ['B', 'a=1', 'no-op', 'get a', 'C'].map(
      (label) => getValueBadge(scenario, label).styleIndex ?? 'none',
    ),
  );
  expect(new Set(colours).size).toBe(5);
});
