import * as v from 'valibot';
import { wasEverErased } from '../erasure.ts';
import { parseStored } from '../safeStorage.ts';
import { tabStorage } from '../storage.ts';
import type { BrowserHistory, HistoryEntry } from './navigation.ts';

const KEY = 'history';

/**
 * The maximum number of history entries whose data is stored. It is as many as Chromium and Firefox
 * keep for a tab.
 */
const MAX_ENTRIES = 50;

/**
 * The schema of the stored history entries. `entries` is JSON in which each playlist's `file` is
 * replaced by an index into `files`, because many entries share the same file.
 */
const storedSchema = v.object({ entries: v.string(), files: v.array(v.string()) });

function encodeEntries(all: readonly HistoryEntry[]): string {
  const files: string[] = [];
  const entries = JSON.stringify(all, (name, value) => {
    if (name !== 'file' || typeof value !== 'string') return value;
    return files.includes(value) ? files.indexOf(value) : files.push(value) - 1;
  });
  return JSON.stringify({ entries, files });
}

function decodeEntries(text: string | null): readonly HistoryEntry[] {
  const stored = parseStored(text);
  if (!v.is(storedSchema, stored)) return [];
  const entries = parseStored(stored.entries, (name, value) =>
    name === 'file' ? stored.files[Number(value)] : value,
  );
  return Array.isArray(entries) ? entries : [];
}

/**
 * Wraps the browser's history so that it receives only each entry's key, and keeps the entry's data
 * in the tab's session storage. A page cannot change history entries that it has left, so *Erase
 * everything* could not remove data stored in them.
 */
export function createPrivateHistory(history: BrowserHistory): BrowserHistory {
  /**
   * The history entries, kept in memory while session storage refuses to store them. Otherwise
   * null.
   */
  let refused: readonly HistoryEntry[] | null = null;
  const readAll = (): readonly HistoryEntry[] => refused ?? decodeEntries(tabStorage.read(KEY));

  /**
   * Saves an entry's data in session storage, and returns an entry with only the key, to pass to
   * the browser's history.
   */
  function keep(entry: HistoryEntry): HistoryEntry {
    const entries = [...readAll().filter(({ key }) => key !== entry.key), entry].slice(
      -MAX_ENTRIES,
    );
    refused = tabStorage.write(KEY, encodeEntries(entries)) ? null : entries;
    return { key: entry.key };
  }

  return {
    ...history,
    entry() {
      const state = history.entry();
      // Release 3.0.0 and earlier put the whole entry into the browser's history.
      if (state?.reopen !== undefined) return wasEverErased() ? null : state;
      return readAll().find(({ key }) => key === state?.key) ?? null;
    },
    push: (hash, entry) => history.push(hash, keep(entry)),
    replace: (hash, entry) => history.replace(hash, keep(entry)),
  };
}
