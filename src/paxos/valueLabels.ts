import { formatAddress } from '../sim/address';
import { decodeOperation } from './kv';
import { decodeReconfiguration, type Reconfiguration } from './reconfiguration';
import { formatShortValue as shortText } from './ruleText';
import type { Value } from './value';

/** A compact label for a log cell, distinguishable without colour. */
export interface LogEntryLabel {
  /**
   * `a=1` for a put, `a+=1` an append, `get a`, `no-op`, and `{2,3,5}` for new acceptors. Other
   * values are unchanged.
   */
  readonly text: string;
  /** The clerk's name, such as "C1"; null if no clerk sent it. */
  readonly owner: string | null;
}

const OPERATOR = { put: '=', append: '+=' } as const;

export function getLogEntryLabel(value: Value): LogEntryLabel {
  const members = decodeReconfiguration(value);
  if (members) return { text: formatMembers(members), owner: null };
  const operation = decodeOperation(value);
  if (!operation) return { text: value, owner: null };
  const { op, key, value: argument, clerk } = operation;
  const text = op === 'get' ? `get ${key}` : `${key}${OPERATOR[op]}${argument}`;
  return { text, owner: formatAddress(clerk) };
}

/** `{2,3,5}`; with new leaders `{2,3,5} led by {1}`. */
function formatMembers({ acceptors, leaders }: Reconfiguration): string {
  return leaders ? `{${acceptors.join()}} led by {${leaders.join()}}` : `{${acceptors.join()}}`;
}

/** For use inside a sentence. */
export function formatShortEntry(value: Value): string {
  const { text, owner } = getLogEntryLabel(value);
  return owner ? `${shortText(text)} ${owner}` : shortText(text);
}
