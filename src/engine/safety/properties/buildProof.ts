import type {
  MessagePattern,
  PartialProof,
  ProofQuorum,
  ViolationProof,
} from '#protocols/api/properties/proof';
import type { Protocol } from '#protocols/api/protocol';
import { type ClusterMessage, getServerState, type ObservedStep } from '#protocols/api/world';
import { getMessageBallot, getMessageSlots, isPaxosMessage } from '#protocols/registry/messages';
import { getProtocolOf } from '#protocols/registry/protocols';
import { isSameBallot } from '#protocols/shared/ballot';
import type { RuleFacts } from '#simulator/actor';
import type { Address } from '#simulator/address';

/**
 * Completes a property's partial proof with the acting node, the message it received, and the
 * messages behind each quorum.
 */
export function buildProof(
  step: ObservedStep,
  because: RuleFacts,
  part: PartialProof,
): ViolationProof {
  const { position: slot = slotIn(because), quorums = [], deeds = [], calls = [] } = part;
  const node = step.outcome.node ?? (because.server as Address);
  const server = getServerState(step.after, node);
  const carried = server
    ? quorums.flatMap((quorum) => getQuorumMessages(quorum, getProtocolOf(server), slot))
    : [];
  const received = step.outcome.ended?.how === 'received' ? step.outcome.ended.wire : null;
  const messages = received ? [toMessagePattern(received.message, received), ...carried] : carried;
  const nodes = new Set([
    node,
    ...(part.nodes ?? []),
    ...quorums.flatMap(({ acceptors }) => acceptors),
    ...deeds.map((evidence) => evidence.node),
    ...calls.map(({ clerk }) => clerk),
  ]);
  return {
    nodes: [...nodes].sort((a, b) => a - b),
    position: slot,
    quorums,
    deeds,
    messages: distinct(messages),
    calls,
  };
}

/**
 * Returns the slot that a violated check reported, as either `seq` or `slot`, or null if it
 * reported none.
 */
function slotIn({ seq, slot }: RuleFacts): number | null {
  const position = seq ?? slot;
  return typeof position === 'number' ? position : null;
}

/**
 * Returns patterns for the requests and replies that formed a quorum. The proposer's own acceptor
 * has none, because a server sends no messages to itself.
 */
function getQuorumMessages(
  { did, ballot, acceptors }: ProofQuorum,
  { phaseMessageKinds, promiseScope }: Protocol,
  slot: number | null,
): MessagePattern[] {
  const [question, answer] = phaseMessageKinds[did];
  const at = did === 'promised' && promiseScope === 'log' ? null : slot;
  const owner = ballot.server;
  return acceptors
    .filter((acceptor) => acceptor !== owner)
    .flatMap((acceptor) => [
      { kind: question, ballot, position: at, from: owner, to: acceptor },
      { kind: answer, ballot, position: at, from: acceptor, to: owner },
    ]);
}

export function toMessagePattern(
  message: ClusterMessage,
  { from, to }: { readonly from: Address; readonly to: Address },
): MessagePattern {
  const [first, last] = getMessageSlots(message) ?? [null, null];
  const ballot = isPaxosMessage(message) ? getMessageBallot(message) : null;
  return { kind: message.kind, ballot, position: first === last ? first : null, from, to };
}

function distinct(patterns: readonly MessagePattern[]): MessagePattern[] {
  const isSame = (a: MessagePattern, b: MessagePattern) =>
    a.kind === b.kind &&
    a.from === b.from &&
    a.to === b.to &&
    a.position === b.position &&
    isSameBallot(a.ballot, b.ballot);
  return patterns.filter(
    (pattern, i) => patterns.findIndex((other) => isSame(pattern, other)) === i,
  );
}
