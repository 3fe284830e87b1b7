import { describeEvidence, describeQuorumOverlap } from '#protocols/api/properties/describeProof';
import type { MessagePattern, ProofQuorum, ViolationProof } from '#protocols/api/properties/proof';
import type { Violation } from '#protocols/api/properties/property';
import { getMessageBallot, isPaxosMessage } from '#protocols/registry/messages';
import { formatBallot, isSameBallot } from '#protocols/shared/ballot';
import type { PhraseOrString } from '#protocols/shared/phrase';
import { formatShortEntry } from '#protocols/shared/valueLabels';
import type { Address } from '#simulator/address';
import type { RunTrace, TracedMessage } from '../../history/runTrace';
import { getMessageSlot } from '../../snapshot/messageTitles';

/** A set of acceptors in a proof, which may be too small to be a quorum. */
export interface ProofQuorumView {
  readonly key: string;
  /** The ballot as it is displayed, such as "1.S1". */
  readonly ballot: string;
  /** The words before the acceptors, such as "A was accepted by" or "was promised by". */
  readonly did: string;
  readonly acceptors: readonly Address[];
  readonly isMajority: boolean;
}

/** The evidence for a violation, prepared for display. */
export interface ProofView {
  readonly quorums: readonly ProofQuorumView[];
  readonly deeds: readonly { readonly node: Address; readonly said: PhraseOrString }[];
  /** Describes the intersection of two quorums; null if that is not relevant. */
  readonly shared: string | null;
  readonly slot: number | null;
  readonly messages: readonly TracedMessage[];
  readonly calls: ViolationProof['calls'];
}

/** Prepares a violation's evidence for display. `majority` is the quorum size in the proof's slot. */
export function getProofView(
  { proof, step }: Violation,
  trace: RunTrace,
  majority: number,
): ProofView {
  const { quorums, deeds, position: slot, calls } = proof;
  return {
    quorums: quorums.map((quorum, i) => quorumView(quorum, majority, i)),
    deeds: deeds.map((evidenceItem) => ({
      node: evidenceItem.node,
      said: describeEvidence(evidenceItem),
    })),
    shared: describeQuorumOverlap(quorums)[0] ?? null,
    slot,
    messages: getProofMessages(proof, step, trace),
    calls,
  };
}

function quorumView({ did, ballot, value, acceptors }: ProofQuorum, majority: number, i: number) {
  const what =
    did === 'promised' ? 'was promised by' : `${formatShortEntry(value ?? '')} was accepted by`;
  const isMajority = acceptors.length >= majority;
  return { key: `${i}`, ballot: formatBallot(ballot), did: what, acceptors, isMajority };
}

/** The messages on the branch that a proof refers to, including duplicates. */
export function getProofMessages(
  { messages }: Pick<ViolationProof, 'messages'>,
  step: number,
  trace: RunTrace,
): readonly TracedMessage[] {
  return trace.messages.filter(
    (traced) =>
      traced.sentEventIndex <= step &&
      messages.some((signature) => matchesSignature(traced, signature)),
  );
}

function matchesSignature(
  { from, to, message }: TracedMessage,
  signature: MessagePattern,
): boolean {
  if (message.kind !== signature.kind || from !== signature.from || to !== signature.to)
    return false;
  if (signature.position !== null && getMessageSlot(message) !== signature.position) return false;
  return (
    signature.ballot === null ||
    (isPaxosMessage(message) && isSameBallot(getMessageBallot(message), signature.ballot))
  );
}
