import { formatAddress } from '../../sim/address';
import { createMessageView } from '../presenterHelpers';
import { formatShortEntry } from '../valueLabels';
import type { MessageField, MessageView } from '../viewModels';
import type { KvMessage } from './messages';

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
  const { op, key, value, clerk, id } = message.operation;
  const call =
    op === 'get'
      ? `get(${formatShortEntry(key)})`
      : `${op}(${formatShortEntry(key)}, ${formatShortEntry(value)})`;
  return [['call', `${formatAddress(clerk)}.${id}`], ['asks for', call], attempt];
}
