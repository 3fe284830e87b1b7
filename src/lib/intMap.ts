/**
 * An immutable map with non-negative integer keys. It is designed for log slots, which have dense
 * ranges, gaps and a garbage-collected prefix. It is plain JSON (a sorted list of chunks), so a
 * simulation state that contains it can be stored and compared. An update copies one chunk and the
 * chunk list, and shares the rest.
 */
export interface IntMap<T> {
  readonly size: number;
  readonly chunks: readonly Chunk<T>[];
}

interface Chunk<T> {
  /** The first key of the chunk; a multiple of {@link CHUNK_SIZE}. */
  readonly base: number;
  readonly items: readonly (T | null)[];
}

const CHUNK_SIZE = 16;
const EMPTY: IntMap<never> = { size: 0, chunks: [] };

export function emptyIntMap<T>(): IntMap<T> {
  return EMPTY;
}

/** Index of the first chunk whose base is not below `base`. */
function findChunk<T>(chunks: readonly Chunk<T>[], base: number): number {
  let low = 0;
  let high = chunks.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((chunks[middle] as Chunk<T>).base < base) low = middle + 1;
    else high = middle;
  }
  return low;
}

const baseOf = (key: number) => key - (key % CHUNK_SIZE);

export function getAt<T>(map: IntMap<T>, key: number): T | undefined {
  const base = baseOf(key);
  const chunk = map.chunks[findChunk(map.chunks, base)];
  return chunk?.base === base ? (chunk.items[key - base] ?? undefined) : undefined;
}

export function setAt<T>(map: IntMap<T>, key: number, value: T): IntMap<T> {
  const base = baseOf(key);
  const index = findChunk(map.chunks, base);
  const present = map.chunks[index];
  const chunks = map.chunks.slice();
  rememberUpdate({ before: map.chunks, after: chunks, index });
  if (present?.base !== base) {
    const items: (T | null)[] = new Array(CHUNK_SIZE).fill(null);
    items[key - base] = value;
    chunks.splice(index, 0, { base, items });
    return { size: map.size + 1, chunks };
  }
  const items = present.items.slice();
  const added = items[key - base] === null ? 1 : 0;
  items[key - base] = value;
  chunks[index] = { base, items };
  return { size: map.size + added, chunks };
}

/** Removes the keys below `bound` and keeps no references to their values. */
export function deleteKeysBelow<T>(map: IntMap<T>, bound: number): IntMap<T> {
  const whole = findChunk(map.chunks, bound);
  const touched = map.chunks.slice(0, whole);
  const cut = touched.at(-1);
  if (!cut) return map;
  const items = cut.items.map((item, i) => (cut.base + i < bound ? null : item));
  const kept = countItems(items);
  const dropped = touched.reduce((count, chunk) => count + countItems(chunk.items), -kept);
  if (dropped === 0) return map;
  const rest = map.chunks.slice(whole);
  const chunks = kept > 0 ? [{ base: cut.base, items }, ...rest] : rest;
  return { size: map.size - dropped, chunks };
}

const countItems = (items: Chunk<unknown>['items']) =>
  items.reduce<number>((count, item) => (item === null ? count : count + 1), 0);

/** Visits entries in ascending key order. */
export function forEachEntry<T>(map: IntMap<T>, visit: (value: T, key: number) => void): void {
  for (const chunk of map.chunks) {
    chunk.items.forEach((item, i) => {
      if (item !== null) visit(item, chunk.base + i);
    });
  }
}

/**
 * Returns a function that says whether any value of a map matches. It remembers its answer for each chunk, so
 * after an update it looks only at the values of the chunk that changed.
 */
export function createCachedSearch<T>(matches: (value: T) => boolean): (map: IntMap<T>) => boolean {
  const answers = new WeakMap<Chunk<T>, boolean>();
  function hasMatch(chunk: Chunk<T>): boolean {
    const known = answers.get(chunk);
    if (known !== undefined) return known;
    const answer = chunk.items.some((item) => item !== null && matches(item));
    answers.set(chunk, answer);
    return answer;
  }
  return ({ chunks }) => chunks.some(hasMatch);
}

/** The highest key, or -1 for an empty map. */
export function lastKey<T>(map: IntMap<T>): number {
  const chunk = map.chunks[map.chunks.length - 1];
  if (!chunk) return -1;
  let i = chunk.items.length - 1;
  while (i >= 0 && chunk.items[i] === null) i--;
  return chunk.base + i;
}

/** The highest key whose value matches, or -1 if there is none. */
export function findLastKey<T>(map: IntMap<T>, predicate: (value: T) => boolean): number {
  for (let i = map.chunks.length - 1; i >= 0; i--) {
    const { base, items } = map.chunks[i] as Chunk<T>;
    const place = items.findLastIndex((item) => item !== null && predicate(item));
    if (place >= 0) return base + place;
  }
  return -1;
}

/** The lowest key at or above `from` whose value matches, or -1 if there is none. */
export function findKeyFrom<T>(
  { chunks }: IntMap<T>,
  from: number,
  predicate: (value: T) => boolean = () => true,
): number {
  for (let i = findChunk(chunks, baseOf(from)); i < chunks.length; i++) {
    const { base, items } = chunks[i] as Chunk<T>;
    const place = items.findIndex(
      (item, j) => item !== null && base + j >= from && predicate(item),
    );
    if (place >= 0) return base + place;
  }
  return -1;
}

/** The keys at or above `from`, ascending. */
export function keysFrom<T>({ chunks }: IntMap<T>, from: number): number[] {
  return chunks
    .slice(findChunk(chunks, baseOf(from)))
    .flatMap(({ base, items }) =>
      items.flatMap((item, i) => (item !== null && base + i >= from ? [base + i] : [])),
    );
}

/** The lowest key, or -1 for an empty map. */
export function firstKey<T>(map: IntMap<T>): number {
  const chunk = map.chunks[0];
  return chunk ? chunk.base + chunk.items.findIndex((item) => item !== null) : -1;
}

/** The keys whose values differ between the two maps, ascending. Shared chunks are skipped. */
export function changedKeys<T>(
  { chunks: oldChunks }: IntMap<T>,
  { chunks: newChunks }: IntMap<T>,
): number[] {
  const keys: number[] = [];
  if (oldChunks === newChunks) return keys;
  const shared = countSharedChunks(oldChunks, newChunks);
  for (let i = shared, j = shared; i < oldChunks.length || j < newChunks.length;) {
    const [a, b] = [oldChunks[i], newChunks[j]];
    const base = Math.min(a?.base ?? Number.POSITIVE_INFINITY, b?.base ?? Number.POSITIVE_INFINITY);
    const [isInA, isInB] = [a?.base === base, b?.base === base];
    if (a !== b) collectChangedKeys(isInA ? a : undefined, isInB ? b : undefined, base, keys);
    if (isInA) i++;
    if (isInB) j++;
  }
  return keys;
}

function collectChangedKeys<T>(
  a: Chunk<T> | undefined,
  b: Chunk<T> | undefined,
  base: number,
  keys: number[],
): void {
  for (let i = 0; i < CHUNK_SIZE; i++)
    if ((a?.items[i] ?? null) !== (b?.items[i] ?? null)) keys.push(base + i);
}

type ChunkList = readonly Chunk<unknown>[];

/** One call of {@link setAt}, which left the chunks below `index` unchanged. */
interface Update {
  readonly before: ChunkList;
  readonly after: ChunkList;
  readonly index: number;
}

/**
 * A ring buffer of the latest calls of `setAt`. The safety checks often compare a map with its
 * version before the current step, and this buffer lets them skip the unchanged part of the log.
 */
const recentUpdates: Update[] = [];
const MAX_RECENT_UPDATES = 16;
let nextUpdate = 0;

function rememberUpdate(update: Update): void {
  recentUpdates[nextUpdate] = update;
  nextUpdate = (nextUpdate + 1) % MAX_RECENT_UPDATES;
}

/** Returns a lower bound on the number of leading chunks that both lists share. */
function countSharedChunks(before: ChunkList, after: ChunkList): number {
  let version = after;
  let lowestChanged = after.length;
  for (let age = 1; age <= recentUpdates.length; age++) {
    const update = recentUpdates.at(nextUpdate - age) as Update;
    if (update.after !== version) continue;
    version = update.before;
    lowestChanged = Math.min(lowestChanged, update.index);
    if (version === before) return lowestChanged;
  }
  let shared = 0;
  while (shared < before.length && before[shared] === after[shared]) shared++;
  return shared;
}
