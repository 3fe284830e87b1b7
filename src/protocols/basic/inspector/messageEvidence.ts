import type {
  MessageEvidence,
  MessageHistory,
  QuorumMember,
  SentMessage,
} from '../../api/protocolInspector';
import { isSameBallot } from '../../shared/ballot';

const COUNTING_RULES = new Set(['proposer.adoptHighest', 'proposer.proposeOwn', 'proposer.decide']);

/** Finds the promises behind an accept, or the votes behind a decision, among the message's causes. */
export function getMessageEvidence(sent: SentMessage, history: MessageHistory): MessageEvidence {
  const { message } = sent;
  if (message.kind !== 'accept' && message.kind !== 'decided') return { quorums: [] };
  const { ballot, seq } = message;
  const kind = message.kind === 'accept' ? 'promise' : 'accepted';
  const members: QuorumMember[] = [];
  for (const cause of history.causes) {
    const reply = cause.message;
    if (reply.kind !== kind || cause.to !== sent.from) continue;
    if (reply.seq !== seq || !isSameBallot(reply.ballot, ballot)) continue;
    if (members.some(({ server }) => server === cause.from)) continue;
    const report = reply.kind === 'promise' ? { vote: reply.vote, decided: null } : null;
    members.push({ server: cause.from, message: cause, report, isRejection: false });
  }
  // The sender's reply to itself is a function call, so it shows only in the count.
  const counted = history
    .explanationsAt(sent.sentEventIndex)
    .find(({ rule }) => COUNTING_RULES.has(rule))?.because.count;
  if (typeof counted === 'number' && counted > members.length)
    members.unshift({ server: sent.from, message: null, report: null, isRejection: false });
  return { quorums: [{ kind, ballot, slot: null, members }] };
}
