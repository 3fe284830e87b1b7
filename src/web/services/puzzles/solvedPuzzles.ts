import { useSyncExternalStore } from 'react';
import { PUZZLES, type Puzzle } from '#engine/scenario/course/puzzles';
import { layoutLocalStorage } from '../browser';

const KEY = 'puzzles';
const listeners = new Set<() => void>();

/** Without storage, the puzzles that were solved since the page was loaded still count. */
let unstored = '';

/** Read afresh each time, because other tabs add to it. */
const readText = (): string => layoutLocalStorage.getItem(KEY) ?? unstored;

const parse = (text: string): readonly string[] => text.split(' ').filter(Boolean);

function save(ids: readonly string[]): void {
  const text = ids.join(' ');
  layoutLocalStorage.setItem(KEY, text);
  unstored = layoutLocalStorage.getItem(KEY) === null ? text : '';
  for (const listener of listeners) listener();
}

export function markSolved(id: string): void {
  const solved = parse(readText());
  if (!solved.includes(id)) save([...solved, id]);
}

/** Once all are solved, the series begins again. */
export const findFirstUnsolvedPuzzle = (solved = parse(readText())): Puzzle =>
  PUZZLES.find(({ id }) => !solved.includes(id)) ?? (PUZZLES[0] as Puzzle);

export const forgetSolvedPuzzles = (): void => save([]);

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  addEventListener('storage', listener);
  return () => {
    listeners.delete(listener);
    removeEventListener('storage', listener);
  };
}

/** Their ids. It follows this tab and the others. Outside a browser there are none. */
export const useSolvedPuzzles = (): readonly string[] =>
  parse(useSyncExternalStore(subscribe, readText, () => ''));
