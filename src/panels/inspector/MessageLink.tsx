import { getMessageCategory } from '../../cluster/messages';
import { usePhraseFormatter } from '../../page/hooks/useVocabulary';
import type { TracedMessage } from '../../run/history/runTrace';
import {
  formatDistinguishingSlots,
  getMessageAccessibleName,
  getMessageTitle,
} from '../../run/snapshot/messageTitles';
import { formatAddress } from '../../sim/address';
import { InlineMessageIcon } from '../../ui/InlineMessageIcon';
import { SelectionLink } from './SelectionLink';

/** A link that selects a message. Shows its icon, title, sender, receiver and slot. */
export function MessageLink({ message }: { message: TracedMessage }) {
  const text = usePhraseFormatter();
  const slots = formatDistinguishingSlots(message.message);
  return (
    <SelectionLink target={{ kind: 'message', id: message.id }}>
      <InlineMessageIcon sign={getMessageCategory(message.message)} />
      <span className="visually-hidden">{text(getMessageAccessibleName(message))}</span>
      <span aria-hidden="true">
        <span className="mono">{text(getMessageTitle(message.message))}</span>{' '}
        {formatAddress(message.from)} → {formatAddress(message.to)}
        {slots && `, ${slots}`}
      </span>
    </SelectionLink>
  );
}
