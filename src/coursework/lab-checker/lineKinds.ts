import type { ProtocolName } from '#protocols/api/settings';
import { getProtocol } from '#protocols/registry/protocols';
import type { ImportedAction } from './trace.ts';

/** A kind of line in an imported trace. */
export interface LineKind {
  readonly name: string;
  readonly act: ImportedAction;
  /** The protocol in which this kind of line occurs, or null if it occurs in every protocol. */
  readonly protocol: ProtocolName | null;
  /** Whether the line refers to a single instance or slot. */
  readonly hasSlot: boolean;
}

/**
 * Whether one promise covers the whole log in this protocol. If so, its phase 1 messages carry no
 * slot.
 */
export const usesOneBallotForAllSlots = (protocol: ProtocolName | null): boolean =>
  protocol !== null && getProtocol(protocol).promiseScope === 'log';

type Row = readonly [name: string, act: ImportedAction, hasSlot: boolean];

const BASIC: readonly Row[] = [
  ['prepare', 'prepare', true],
  ['promise', 'promise', true],
  ['accept', 'accept', true],
  ['accepted', 'accepted', true],
  ['reject', 'reject', true],
  ['decided', 'decided', true],
];

const MULTI: readonly Row[] = [
  ['p1a', 'prepare', false],
  ['p1b', 'promise', false],
  ['p2a', 'accept', true],
  ['p2b', 'accepted', true],
  ['decision', 'decided', true],
];

const EITHER: readonly Row[] = [
  ['decide', 'decide', true],
  ['forget', 'forget', true],
  ['start', 'start', false],
  ['crash', 'crash', false],
  ['restart', 'restart', false],
  ['heartbeat', 'heartbeat', false],
  ['heartbeat-reply', 'heartbeat-reply', false],
];

const kindsOf = (rows: readonly Row[], protocol: LineKind['protocol']) =>
  rows.map(([name, action, hasSlot]): LineKind => ({ name, act: action, protocol, hasSlot }));

export const LINE_KINDS: readonly LineKind[] = [
  ...kindsOf(BASIC, 'basic'),
  ...kindsOf(MULTI, 'multi'),
  ...kindsOf(EITHER, null),
];

const byName = new Map(LINE_KINDS.map((kind) => [kind.name, kind]));

/** Returns the kind of trace line that has this name, ignoring case. */
export function findLineKind(name: unknown): LineKind | undefined {
  if (typeof name !== 'string') return undefined;
  return byName.get(name) ?? byName.get(name.trim().toLowerCase());
}

/** A line of this kind describes the cluster and starts a run. */
export const CLUSTER_LINE_KIND = 'cluster';
