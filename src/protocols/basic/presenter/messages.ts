import { formatBallot } from '../../shared/ballot.ts';
import { createMessageView, getAttemptField } from '../../shared/presenterHelpers.ts';
import type { ProtocolLabels } from '../../shared/protocolLabels.ts';
import { formatShortEntry } from '../../shared/valueLabels.ts';
import type { MessageField, MessageView } from '../../shared/viewModels.ts';
import type { BasicMessage } from '../messages.ts';

export function describeMessage(message: BasicMessage): MessageView {
  const { kind, ballot, seq: slot } = message;
  const view: MessageView = {
    ...createMessageView(kind, 'attempt' in message ? message.attempt : 0),
    ballot,
    slots: [slot, slot],
    ...(message.done >= 0 && { done: message.done }),
  };
  switch (message.kind) {
    case 'promise':
      return { ...view, reports: message.vote ? [{ slot, ...message.vote }] : [] };
    case 'accept':
      return { ...view, values: [{ slot, value: message.value }], quorumReplyKind: 'promise' };
    case 'decided':
      return { ...view, values: [{ slot, value: message.value }], quorumReplyKind: 'accepted' };
    case 'reject':
      return { ...view, higherBallot: message.promised };
    default:
      return view;
  }
}

export function getMessageFields(
  message: BasicMessage,
  terms: ProtocolLabels,
): readonly MessageField[] {
  const { allDone = -1 } = message;
  const done: readonly MessageField[] = [
    ...fieldIf(message.done >= 0, 'sender’s Done', String(message.done)),
    ...fieldIf(allDone >= 0, 'everybody’s Done', `at least ${allDone}`),
  ];
  switch (message.kind) {
    case 'promise': {
      const { vote } = message;
      const reported = vote
        ? `${formatShortEntry(vote.value)} at ${formatBallot(vote.ballot)}`
        : 'none';
      return [['reported vote', reported], ...done];
    }
    case 'accept':
      return [['value', formatShortEntry(message.value)], ...done];
    case 'decided':
      return [
        ['value', formatShortEntry(message.value)],
        ...getAttemptField(message.attempt ?? 0),
        ...done,
      ];
    case 'reject': {
      const promised = formatBallot(message.promised);
      return [['rejects', message.phase], [`already ${terms.promised}`, promised], ...done];
    }
    default:
      return done;
  }
}

const fieldIf = (holds: boolean, ...fact: MessageField): readonly MessageField[] =>
  holds ? [fact] : [];
