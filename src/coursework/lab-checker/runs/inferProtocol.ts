import { findLineKind, type LineKind } from '../lineKinds.ts';
import { getPhase, type LogStatement } from './statement.ts';

/**
 * Equivalent messages in basic Paxos, which promises per instance, and Multi-Paxos, which promises
 * for all slots.
 */
const EQUIVALENT_KINDS: Readonly<Record<string, { basic: string; multi: string }>> = {
  prepare: { basic: 'prepare', multi: 'p1a' },
  promise: { basic: 'promise', multi: 'p1b' },
  accept: { basic: 'accept', multi: 'p2a' },
  accepted: { basic: 'accepted', multi: 'p2b' },
  reject: { basic: 'reject', multi: 'p1b' },
  decided: { basic: 'decided', multi: 'decision' },
};

/** One request may be answered by a promise for each slot. */
const PREPARE_FOR_ALL_SLOTS: LineKind = {
  name: 'prepare',
  act: 'prepare',
  protocol: 'basic',
  hasSlot: false,
};

/** A promise that names a slot covers only that slot, even if it is called p1b. Slot 0 counts as an unset field. */
export const hasSlotsInP1b = (statements: readonly LogStatement[]): boolean =>
  statements.some(({ kind, position }) => kind.name === 'p1b' && position);

/**
 * Gives the messages the kinds of the protocol that their fields imply.
 * @param areNamesGuessed the kinds come from students' message names, which may be of either protocol
 */
export function normalizeProtocol(
  statements: readonly LogStatement[],
  areNamesGuessed: boolean,
): readonly LogStatement[] {
  const guessed = areNamesGuessed ? guessProtocol(statements) : null;
  const isPerSlot = hasSlotsInP1b(statements);
  const protocol = isPerSlot ? 'basic' : guessed;
  return statements.map((statement) => {
    const { act } = statement.kind;
    if (isPerSlot && statement.kind.name === 'p1a' && statement.position === null)
      return { ...statement, kind: PREPARE_FOR_ALL_SLOTS };
    const name = protocol && EQUIVALENT_KINDS[act]?.[protocol];
    const kind = name ? (findLineKind(name) as LineKind) : statement.kind;
    const position = kind.hasSlot || kind.protocol === null ? statement.position : null;
    if (kind === statement.kind && position === statement.position) return statement;
    return { ...statement, kind, position, ok: act === 'reject' ? false : statement.ok };
  });
}

/** Multi-Paxos if only phase 2 names slots, or if a promise without a slot reports several. */
function guessProtocol(statements: readonly LogStatement[]): 'basic' | 'multi' {
  const has = (phase: 1 | 2, hasSlot: boolean) =>
    statements.some((it) => getPhase(it) === phase && (it.position !== null) === hasSlot);
  const reportsSlots = statements.some(
    ({ position, votes }) => position === null && votes?.some((vote) => vote.position !== null),
  );
  return reportsSlots || (has(1, false) && !has(1, true) && has(2, true)) ? 'multi' : 'basic';
}
