import { compared } from '../../api/properties/comparedValues.ts';
import type { ServerEvidence } from '../../api/properties/proof.ts';
import type { ClusterMessage } from '../../api/world.ts';
import { type Ballot, compareBallots } from '../../shared/ballot.ts';
import type { Vote } from '../../shared/vote.ts';
import { isSameVote } from '../../shared/vote.ts';
import type { BasicMessage } from '../index.ts';
import { type InstanceStep, instanceProperty } from './instanceStep.ts';

export const noInventionProperty = instanceProperty(
  {
    id: 'SD-no-invention',
    kind: 'rule',
    says: 'An acceptor accepts only proposed values, and its replies are truthful: a promise reports the value that it has accepted.',
  },
  {
    concerns: (view) => view.voted || sendsReply(view),
    check(view) {
      const { vote, voted, known } = view;
      if (voted && vote && !known.asked.some((asked) => isSameVote(asked, vote))) return { vote };
      for (const message of getSentReplies(view)) {
        const { kind, ballot } = message;
        if (message.kind === 'promise') {
          if (!isSameVote(message.vote, vote))
            return { kind, ballot, vote, ...compared({ reportedVote: message.vote }) };
        } else if (compareBallots(vote?.ballot ?? null, ballot) < 0) return { kind, ballot, vote };
      }
      return null;
    },
    prove: (_step, _facts, { server, vote, kind, ballot }) => {
      const node = server as number;
      const held = (vote ?? null) as Vote | null;
      const evidence: ServerEvidence[] = [
        held
          ? { node, did: 'voted', ...held }
          : { node, did: 'voted', ballot: null, value: null, isCurrent: true },
      ];
      if (kind === 'promise')
        evidence.push({ node, did: 'promised', ballot: ballot as Ballot, value: null });
      return { deeds: evidence };
    },
  },
);

/** The promise and accepted messages sent for this slot. */
function getSentReplies({ step, seq }: InstanceStep): readonly AcceptorReply[] {
  const replies: AcceptorReply[] = [];
  for (const { wire: envelope } of step.outcome.posted)
    if (isAcceptorReply(envelope.message, seq)) replies.push(envelope.message);
  return replies;
}

function sendsReply({ step, seq }: InstanceStep): boolean {
  for (const { wire: envelope } of step.outcome.posted)
    if (isAcceptorReply(envelope.message, seq)) return true;
  return false;
}

type AcceptorReply = Extract<BasicMessage, { kind: 'promise' | 'accepted' }>;

function isAcceptorReply(message: ClusterMessage, seq: number): message is AcceptorReply {
  return (message.kind === 'promise' || message.kind === 'accepted') && message.seq === seq;
}
