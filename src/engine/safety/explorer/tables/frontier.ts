import type { StateRow } from '../stateSpace.ts';
import { createIntList } from './intList.ts';
import { createRowStore } from './rowStore.ts';

/**
 * The states that are waiting to be expanded. This is the only place where full states are stored.
 * After a state has been expanded, only its fingerprint is kept.
 */
export interface Frontier {
  readonly size: number;
  readonly bytes: number;
  /**
   * Returns how many bytes must be allocated to fit `rows` more states of at most `length` integers
   * each. This is usually 0.
   */
  growthFor(rows: number, length: number): number;
  /**
   * Adds a state to be expanded later.
   * @param level the number of steps from the initial state, plus one
   */
  put(row: StateRow, state: number, level: number): void;
  /** Removes the next state and writes it into `row`. The frontier must not be empty. */
  take(row: StateRow): FrontierEntry;
}

/**
 * The id and search depth of a state taken from the frontier. The same object is reused for every
 * state.
 */
export interface FrontierEntry {
  state: number;
  level: number;
}

/**
 * Creates a first-in, first-out frontier, for breadth-first search. States must be added in
 * non-decreasing order of level.
 */
export function createQueueFrontier(): Frontier {
  let [now, later] = [createRowBuffer(), createRowBuffer()];
  let next = 0;
  let from = 0;
  const taken: FrontierEntry = { state: 0, level: 0 };

  function swapBuffers(): void {
    now.cut();
    [now, later] = [later, now];
    next = 0;
    from = 0;
  }

  return {
    get size() {
      return now.size - next + later.size;
    },
    get bytes() {
      return now.bytes + later.bytes;
    },
    growthFor: (rows, length) => later.growthFor(rows, length),
    put: (row, state, level) => later.add(row, state, level),
    take(row) {
      if (next === now.size) swapBuffers();
      const to = now.end(next);
      now.read(from, to, row);
      taken.state = now.state(next);
      taken.level = now.level(next);
      from = to;
      next++;
      return taken;
    },
  };
}

export function createStackFrontier(): Frontier {
  const buffer = createRowBuffer();
  const taken: FrontierEntry = { state: 0, level: 0 };
  return {
    get size() {
      return buffer.size;
    },
    get bytes() {
      return buffer.bytes;
    },
    growthFor: (rows, length) => buffer.growthFor(rows, length),
    put: (row, state, level) => buffer.add(row, state, level),
    take(row) {
      const last = buffer.size - 1;
      const from = last === 0 ? 0 : buffer.end(last - 1);
      buffer.read(from, buffer.end(last), row);
      taken.state = buffer.state(last);
      taken.level = buffer.level(last);
      buffer.dropLast(from);
      return taken;
    },
  };
}

/**
 * Creates a buffer that stores encoded states contiguously, each with its id, its level and its end
 * offset.
 */
function createRowBuffer() {
  const rows = createRowStore();
  const [states, levels, ends] = [createIntList(), createIntList(), createIntList()];
  const columns = [states, levels, ends];
  return {
    get size() {
      return ends.length;
    },
    get bytes() {
      return columns.reduce((sum, column) => sum + column.bytes, rows.bytes);
    },
    growthFor(count: number, length: number): number {
      return rows.growthFor(count * length) + 3 * ends.growthFor(count);
    },
    add(row: StateRow, state: number, level: number): void {
      rows.push(row);
      states.push(state);
      levels.push(level);
      ends.push(rows.length);
    },
    read: rows.read,
    state: states.at,
    level: levels.at,
    end: ends.at,
    dropLast(from: number): void {
      rows.truncate(from);
      for (const column of columns) column.pop();
    },
    cut(): void {
      rows.truncate(0);
      for (const column of columns) column.cut(0);
    },
  };
}
