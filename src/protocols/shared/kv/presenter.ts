import { formatAddress } from '#simulator/address';
import { createMessageView } from '../presenterHelpers.ts';
import { formatOperation } from '../ruleText.ts';
import { formatShortEntry } from '../valueLabels.ts';
import type { MessageField, MessageView } from '../viewModels.ts';
import type { KvMessage } from './messages.ts';
import { encodeOperation } from './operation.ts';

export const describeKvMessage = ({ kind, attempt }: KvMessage): MessageView =>
  createMessageView(kind, attempt);

export function getKvMessageFields(message: KvMessage): readonly MessageField[] {
  const attempt: MessageField = ['attempt', String(message.attempt + 1)];
  if (message.kind === 'reply') {
    const { clerk, id, result } = message;
    return [
      ['call', `${formatAddress(clerk)}.${id}`],
      ['result', result === null ? '–' : formatShortEntry(result)],
      attempt,
    ];
  }
  const { clerk, id } = message.operation;
  const call = formatOperation(encodeOperation(message.operation));
  return [['call', `${formatAddress(clerk)}.${id}`], ['operation', call], attempt];
}
