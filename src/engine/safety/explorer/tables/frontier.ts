import type { StateRow } from '../stateSpace.ts';
import { createIntList } from './intList.ts';
import { createRowStore } from './rowStore.ts';

/**
 * The states waiting to be expanded. Rows are stored only here; after expansion only a state's
 * fingerprint is kept.
 */
export interface Frontier {
  readonly size: number;
  readonly bytes: number;
  /** Bytes that must be allocated to fit this many more rows of at most this length; usually 0. */
  growthFor(rows: number, length: number): number;
  /** @param level steps from the initial state, plus one */
  put(row: StateRow, state: number, level: number): void;
  /** Removes the next state and writes it into `row`. The frontier must not be empty. */
  take(row: StateRow): FrontierEntry;
}

/** The same object is reused for every state. */
export interface FrontierEntry {
  state: number;
  level: number;
}

/** Levels must be added in non-decreasing order. */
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

/** Stores rows contiguously, each with its state id, level and end offset. */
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
