import { describeJsonValue, ParseError } from '#engine/scenario/format/parseError';
import type { LogEntry } from '../lines/logEntries.ts';
import { MAX_IMPORTED_PEERS, type RawPeer } from './peers.ts';
import { isTimeUnit, type TimeUnit } from './timestamps.ts';

/** A list of peers, or a number n meaning the first n peers. */
export type DeclaredAcceptors = readonly RawPeer[] | number;

/** What a log file declares about its cluster. A field is null if it is not declared. */
export interface DeclaredCluster {
  readonly peers: number | null;
  readonly acceptors: DeclaredAcceptors | null;
  /**
   * The number of acceptors that a trace writer logs by default when a peer joins. That default
   * assumes that all peers are acceptors, so `acceptors` overrides it.
   */
  readonly defaultAcceptors: number | null;
  readonly unit: TimeUnit | null;
  /** True if the file declares that it records everything that happened. */
  readonly isComplete: true | null;
}

export const UNDECLARED_CLUSTER: DeclaredCluster = {
  peers: null,
  acceptors: null,
  defaultAcceptors: null,
  unit: null,
  isComplete: null,
};

/**
 * Parses a log line of the kind "cluster".
 * @throws ParseError if one of its fields is invalid
 */
export function parseDeclaredCluster({ fields }: LogEntry): DeclaredCluster {
  const [peers, acceptors, unit] = ['peers', 'acceptors', 'unit'].map((key) => {
    const given = fields.get(key);
    if (given === null || given === '') return undefined;
    return typeof given === 'string' && /^\d+$/.test(given) ? Number(given) : given;
  });
  if (peers !== undefined && !isCount(peers))
    throw fieldError('peers', `a number of peers, 1 to ${MAX_IMPORTED_PEERS}`, peers);
  const isList = Array.isArray(acceptors) && isCount(acceptors.length) && acceptors.every(isName);
  if (acceptors !== undefined && !isCount(acceptors) && !isList)
    throw fieldError(
      'acceptors',
      `a list of acceptors or their number, 1 to ${MAX_IMPORTED_PEERS}`,
      acceptors,
    );
  if (unit !== undefined && !isTimeUnit(unit))
    throw fieldError('unit', '"s", "ms", "us" or "ns"', unit);
  const isJoin = fields.has('peer') && acceptors === peers;
  return {
    peers: peers ?? null,
    acceptors: isJoin ? null : ((acceptors as DeclaredAcceptors | undefined) ?? null),
    defaultAcceptors: isJoin ? (peers ?? null) : null,
    unit: unit ?? null,
    isComplete: fields.get('complete') === true ? true : null,
  };
}

/** Parses the value of `--acceptors`: "2,3,4", "S1,S2,S3" or "3". Returns null if it is invalid. */
export function parseAcceptorList(text: string): DeclaredAcceptors | null {
  const given = text
    .trim()
    .split(/[,\s]+/)
    .map((name) => (/^\d+$/.test(name) ? Number(name) : name));
  const [first] = given;
  if (given.length === 1 && typeof first === 'number') return isCount(first) ? first : null;
  const names = [...new Set(given)].filter((name) => name !== '');
  return isCount(names.length) ? names : null;
}

/** Merges two cluster lines of the same run. The later line changes only the fields that it has. */
export function mergeDeclarations(
  earlier: DeclaredCluster | null,
  later: DeclaredCluster,
): DeclaredCluster {
  return {
    peers: later.peers ?? earlier?.peers ?? null,
    acceptors: later.acceptors ?? earlier?.acceptors ?? null,
    defaultAcceptors: later.defaultAcceptors ?? earlier?.defaultAcceptors ?? null,
    unit: later.unit ?? earlier?.unit ?? null,
    isComplete: later.isComplete ?? earlier?.isComplete ?? null,
  };
}

function isCount(given: unknown): given is number {
  return (
    Number.isInteger(given) && (given as number) >= 1 && (given as number) <= MAX_IMPORTED_PEERS
  );
}

function isName(given: unknown): given is RawPeer {
  return typeof given === 'string' || given === 0 || isCount(given);
}

function fieldError(key: string, expected: string, found: unknown): ParseError {
  return new ParseError(`/${key}`, `expected ${expected}, found ${describeJsonValue(found)}`);
}
