import type { ServerState } from '#protocols/api/world';
import { getProtocolOf } from '#protocols/registry/protocols';
import { getKvState } from '#protocols/registry/serverQueries';

/** The number of instance or slot records in the server's memory. */
export function countStoredRecords(state: ServerState): number {
  return recordsOf(state).size;
}

/** UTF-8 bytes of the values in this server's records, its database and its reply table. */
export function countStoredBytes(state: ServerState): number {
  let bytes = 0;
  for (const values of recordsOf(state).values())
    for (const text of values) bytes += utf8Length(text);
  const { database = [], sessions = [] } = getKvState(state) ?? {};
  for (const [, value] of database) bytes += utf8Length(value);
  for (const { result } of sessions) bytes += utf8Length(result ?? '');
  return bytes;
}

const recordsOf = (state: ServerState) => getProtocolOf(state).getStoredValues(state);

function utf8Length(text: string): number {
  return new TextEncoder().encode(text).length;
}
