import { findLineKind, type LineKind } from '../lineKinds.ts';
import { getPhase, type LogStatement } from './statement.ts';

/** For each Paxos action, the name of its message in basic Paxos and in Multi-Paxos. */
const EQUIVALENT_KINDS: Readonly<Record<string, { basic: string; multi: string }>> = {
  prepare: { basic: 'prepare', multi: 'p1a' },
  promise: { basic: 'promise', multi: 'p1b' },
  accept: { basic: 'accept', multi: 'p2a' },
  accepted: { basic: 'accepted', multi: 'p2b' },
  reject: { basic: 'reject', multi: 'p1b' },
  decided: { basic: 'decided', multi: 'decision' },
};

/**
 * The kind for a prepare request that has no slot, in a log whose promises each cover one slot. One
 * such request may be answered by a promise for each slot.
 */
const PREPARE_FOR_ALL_SLOTS: LineKind = {
  name: 'prepare',
  act: 'prepare',
  protocol: 'basic',
  hasSlot: false,
};

/**
 * Whether any p1b message names a slot. Such a promise covers only that slot, although a p1b
 * normally covers all slots. Slot 0 counts as an unset field.
 */
export const hasSlotsInP1b = (statements: readonly LogStatement[]): boolean =>
  statements.some(({ kind, position }) => kind.name === 'p1b' && position);

/**
 * Converts the messages' kinds to those of the protocol that their fields imply, basic Paxos or
 * Multi-Paxos.
 * @param areNamesGuessed whether the kinds were guessed from students' message names, which may
 *   belong to either protocol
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

/**
 * Guesses a log's protocol. It is Multi-Paxos if only phase 2 messages name slots, or if a promise
 * without a slot reports votes that have slots.
 */
function guessProtocol(statements: readonly LogStatement[]): 'basic' | 'multi' {
  const has = (phase: 1 | 2, hasSlot: boolean) =>
    statements.some((it) => getPhase(it) === phase && (it.position !== null) === hasSlot);
  const reportsSlots = statements.some(
    ({ position, votes }) => position === null && votes?.some((vote) => vote.position !== null),
  );
  return reportsSlots || (has(1, false) && !has(1, true) && has(2, true)) ? 'multi' : 'basic';
}
