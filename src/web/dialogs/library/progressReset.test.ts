// @vitest-environment happy-dom
import { beforeEach, expect, test } from 'vitest';
import { recordEntry, recordMilestone } from '../../services/course/courseProgress.ts';
import { erasedProgress } from '../../services/course/playlistProgress.ts';
import { markSolved } from '../../services/puzzles/solvedPuzzles.ts';
import { eraseProgress, undoErasingProgress } from './progressReset.ts';

const STORED = {
  progress: 'started:a read:a:2,6 at:a:9 solved:x started:b read:b: at:b:1',
  puzzles: 'puzzles/one',
  'progress.playlist': JSON.stringify({ file: '{\n}', at: 3, title: 'Week 5' }),
};

const readAll = (): string[] =>
  Object.keys(STORED).map((key) => localStorage.getItem(`paxoscope.${key}`));

beforeEach(() => {
  localStorage.clear();
  for (const [key, text] of Object.entries(STORED)) localStorage.setItem(`paxoscope.${key}`, text);
});

test('Undo brings back everything, also after a double click', () => {
  eraseProgress();
  eraseProgress();
  expect(readAll()).toEqual(['', '', '']);
  undoErasingProgress();
  expect(readAll()).toEqual(Object.values(STORED));
  expect(erasedProgress.read()).toBe('');
});

test('Undo keeps what was done since the reset', () => {
  eraseProgress();
  recordMilestone('started', 'a');
  recordEntry('read', 'a', '2,11');
  recordEntry('at', 'a', '12');
  markSolved('puzzles/two');
  undoErasingProgress();
  expect(readAll()).toEqual([
    'started:a solved:x started:b read:b: at:b:1 read:a:2,6,11 at:a:12',
    'puzzles/two puzzles/one',
    '',
  ]);
});

test('Undo after a second reset brings back what both have erased', () => {
  for (const id of ['first', 'second']) {
    recordMilestone('finished', id);
    eraseProgress();
  }
  undoErasingProgress();
  expect(localStorage.getItem('paxoscope.progress')).toContain('finished:first finished:second');
});
