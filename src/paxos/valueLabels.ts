import { formatAddress } from '../sim/address';
import { decodeOperation, NO_OP } from './kv';
import { decodeReconfiguration, type Reconfiguration } from './reconfiguration';
import { formatShortValue as shortText } from './ruleText';
import type { Value } from './value';

/** A compact label for a log cell, distinguishable without colour. */
export interface LogEntryLabel {
  /**
   * `a=1` for a put, `a+=1` an append, `a?` a get, `∅` a no-op, `{2,3,5}` new acceptors. Other
   * values are unchanged.
   */
  readonly text: string;
  /** The clerk's name, such as "C1"; null if no clerk sent it. */
  readonly owner: string | null;
}

const OPERATOR = { put: '=', append: '+=', get: '?' } as const;

export function getLogEntryLabel(value: Value): LogEntryLabel {
  if (value === NO_OP) return { text: '∅', owner: null };
  const members = decodeReconfiguration(value);
  if (members) return { text: formatMembers(members), owner: null };
  const operation = decodeOperation(value);
  if (!operation) return { text: value, owner: null };
  const { op, key, value: argument, clerk } = operation;
  return { text: `${key}${OPERATOR[op]}${argument}`, owner: formatAddress(clerk) };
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
