import type { UnparsedLine } from '../lines/logEntries.ts';
import type { RawPeer } from './peers.ts';
import {
  getPhase,
  getPhaseKey,
  isReply,
  isRequest,
  type LogStatement,
  NEGATIVE_BALLOT,
} from './statement.ts';
import { findUnknownField, screenUnknownFields, toUnparsedLine } from './unknownFields.ts';

// An RPC needs neither a sender in its request nor a ballot in its reply, so logs often lack them.
// This file fills them in.

export interface CompletedMessages {
  readonly statements: readonly LogStatement[];
  /** The problems with the lines that could not be completed. A line may have several problems. */
  readonly problems: readonly UnparsedLine[];
  readonly hasPairedReplies: boolean;
}

/**
 * Fills in what logged messages leave out, such as the slot and ballot of a reply. Messages that
 * remain incomplete are dropped and reported.
 * @param isOrdered whether the order between different peers' lines is reliable
 */
export function completeMessages(
  all: readonly LogStatement[],
  isOrdered: boolean,
): CompletedMessages {
  const { statements: given, problems: unknown } = screenUnknownFields(all);
  const hasSlots = all.some(({ kind, position }) => kind.hasSlot && position !== null);
  // A promise or a vote may have other numbers, such as how far its log is applied.
  const findSlotField = (it: LogStatement) =>
    hasSlots || (getPhase(it) !== 1 && !isReply(it)) ? findUnknownField(it, 'slot') : undefined;
  // If no line names an instance or may do so, all are about instance 0.
  const placed =
    hasSlots || all.some(findSlotField)
      ? given
      : given.map((it) => (it.kind.hasSlot ? { ...it, position: 0 } : it));
  const directed = resolveRequestDirection(placed);
  const paired = pairReplies(directed, isOrdered);
  const problems = paired.filter(isIncomplete).map((it) => {
    const field = lacksSlot(it) ? findSlotField(it) : findUnknownField(it, 'ballot');
    return field ? toUnparsedLine(it.line, field) : { line: it.line, reason: describeGap(it) };
  });
  return {
    statements: problems.length === 0 ? paired : paired.filter((it) => !isIncomplete(it)),
    problems: [...problems, ...unknown],
    hasPairedReplies: paired.some((it, i) => it !== directed[i]),
  };
}

const lacksSlot = ({ kind, position }: LogStatement) => kind.hasSlot && position === null;
const isIncomplete = (it: LogStatement) =>
  lacksSlot(it) || (it.ballot === null && getPhase(it) !== null);

function describeGap(statement: LogStatement): string {
  if (statement.hasNegativeBallot) return NEGATIVE_BALLOT;
  const missing = lacksSlot(statement) ? 'missing "seq" (or "slot")' : 'missing "ballot"';
  const gap = isReply(statement)
    ? `${missing}, and it is unclear which request this reply answers`
    : missing;
  return lacksSlot(statement) && getPhase(statement) === 1
    ? `${gap}. If a promise covers all slots, use the kinds p1a, p1b, p2a and p2b, and give no p1b a slot`
    : gap;
}

/** The fraction of replies that may lack a matching request because log lines were lost. */
const MAX_UNEXPLAINED_SHARE = 0.1;

/**
 * Decides whether the requests that have neither `from` nor `to` are sends or receipts. Such a
 * request is normally a broadcast by its proposer. But if the peers that reply to a request also
 * log it, it is a receipt from an unknown sender.
 */
function resolveRequestDirection(statements: readonly LogStatement[]): readonly LogStatement[] {
  const hasNoEnds = (it: LogStatement) => isRequest(it) && it.isSenderGuessed && it.to === null;
  if (!statements.some(hasNoEnds)) return statements;
  const loggers = new Map<string, Set<RawPeer>>();
  const phases = new Set(statements.filter(hasNoEnds).map(getPhase));
  let [replies, unexplained] = [0, 0];
  for (const it of statements) {
    const phase = getPhase(it);
    if (phase === null || !phases.has(phase)) continue;
    const key = getPhaseKey(it, phase);
    if (hasNoEnds(it)) loggers.set(key, (loggers.get(key) ?? new Set<RawPeer>()).add(it.peer));
    else if (isReply(it) && it.peer === it.from && !isIncomplete(it)) {
      replies++;
      if (!loggers.get(key)?.has(it.peer)) unexplained++;
    }
  }
  const isShared = [...loggers.values()].some(({ size }) => size > 1);
  if (!isShared || unexplained > replies * MAX_UNEXPLAINED_SHARE) return statements;
  return statements.map((it) => (hasNoEnds(it) ? { ...it, from: null, to: it.peer } : it));
}

/**
 * Which fields a logged reply has and which end logged it. This determines where to look for its
 * request.
 */
interface ReplyShape {
  readonly hasSlot: boolean;
  readonly hasBallot: boolean;
  readonly hasProposer: boolean;
  readonly isByAcceptor: boolean;
}

/**
 * Fills in the missing slot and ballot of each reply from its request, if only one request can be
 * meant.
 */
function pairReplies(
  statements: readonly LogStatement[],
  isOrdered: boolean,
): readonly LogStatement[] {
  const shapes = new Map<string, ReplyShape>();
  for (const it of statements)
    if (isReply(it) && isIncomplete(it)) shapes.set(JSON.stringify(shapeOf(it)), shapeOf(it));
  if (shapes.size === 0) return statements;
  const paired = [...statements];
  for (const shape of shapes.values()) pairRepliesOfShape(statements, shape, isOrdered, paired);
  return paired;
}

const shapeOf = ({ position, ballot, peer, from, to, isReceipt }: LogStatement): ReplyShape => ({
  hasSlot: position !== null,
  hasBallot: ballot !== null,
  hasProposer: to !== null,
  isByAcceptor: peer === from && !isReceipt,
});

/**
 * The unanswered requests of one phase between two peers. `only` is one of them if they all have
 * the same slot and ballot, and null otherwise.
 */
interface OpenRequests {
  count: number;
  only: LogStatement | null;
}

function pairRepliesOfShape(
  statements: readonly LogStatement[],
  shape: ReplyShape,
  isOrdered: boolean,
  paired: LogStatement[],
): void {
  // The requests that the replying or receiving peer logged itself are preferred, because the other
  // end's log includes lost ones.
  const isAtAcceptor = (it: LogStatement) =>
    it.peer === it.to && (it.from !== it.to || it.isReceipt);
  const isOwnView = (it: LogStatement) => isRequest(it) && isAtAcceptor(it) === shape.isByAcceptor;
  const hasOwnView = statements.some(isOwnView);
  if (!hasOwnView && !isOrdered) return;
  // A request to oneself that is logged only once stands for both ends.
  const hasSelfReceipts = statements.some((it) => it.isReceipt);
  const isBothViews = (it: LogStatement) => it.from === it.to && !hasSelfReceipts;
  const counts = (it: LogStatement) =>
    isRequest(it) && (!hasOwnView || isOwnView(it) || isBothViews(it));
  const usesProposer =
    shape.hasProposer && statements.every((it) => !counts(it) || it.from !== null);
  const keyOf = (it: LogStatement, phase: number) => {
    const [proposer, acceptor] = isRequest(it) ? [it.from, it.to] : [it.to, it.from];
    return `${phase} ${acceptor} ${usesProposer && proposer} ${shape.hasSlot && it.position} ${shape.hasBallot && it.ballot?.text}`;
  };
  const open = new Map<string, OpenRequests>();
  const shapeKey = JSON.stringify(shape);
  for (const [index, it] of statements.entries()) {
    const phase = getPhase(it);
    if (phase !== null && counts(it)) {
      const known = open.get(keyOf(it, phase));
      const isSame = known?.only && getPhaseKey(known.only, phase) === getPhaseKey(it, phase);
      open.set(keyOf(it, phase), {
        count: (known?.count ?? 0) + 1,
        only: !known || isSame ? it : null,
      });
    }
    if (!isReply(it) || shapeOf(it).isByAcceptor !== shape.isByAcceptor) continue;
    // A rejection does not say which phase it answers.
    const [key, other] = (phase === null ? [1, 2] : [phase])
      .map((p) => keyOf(it, p))
      .filter((k) => open.has(k));
    if (key === undefined || other !== undefined) continue;
    const requests = open.get(key) as OpenRequests;
    if (--requests.count === 0) open.delete(key);
    if (requests.only && isIncomplete(it) && JSON.stringify(shapeOf(it)) === shapeKey)
      paired[index] = { ...it, position: requests.only.position, ballot: requests.only.ballot };
  }
}
