import type { TracedMessage } from '#engine/history/runTrace';
import {
  formatDistinguishingSlots,
  getMessageTitle,
  getMessageTitleWithRoute,
} from '#engine/snapshot/messageTitles';
import { getMessageCategory } from '#protocols/registry/messages';
import { formatAddress } from '#simulator/address';
import { InlineMessageIcon } from '../../../design-system/InlineMessageIcon.tsx';
import { usePhraseFormatter } from '../../../hooks/useVocabulary.ts';
import { SelectionLink } from './SelectionLink.tsx';

/** A link that selects a message. Shows its icon, title, sender, receiver and slot. */
export function MessageLink({ message }: { message: TracedMessage }) {
  const text = usePhraseFormatter();
  const slots = formatDistinguishingSlots(message.message);
  return (
    <SelectionLink target={{ kind: 'message', id: message.id }}>
      <InlineMessageIcon sign={getMessageCategory(message.message)} />
      <span className="visually-hidden">{text(getMessageTitleWithRoute(message))}</span>
      <span aria-hidden="true">
        <span className="mono">{text(getMessageTitle(message.message))}</span>{' '}
        {formatAddress(message.from)} → {formatAddress(message.to)}
        {slots && `, ${slots}`}
      </span>
    </SelectionLink>
  );
}
