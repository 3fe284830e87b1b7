import { getMessageSlots } from '../../cluster/messages';
import type { TracedMessage } from '../../run/history/runTrace';
import { SelectionLink } from './SelectionLink';

/** Links to a message's slot, or to the first and last of its slots. */
export function MessageSlotLinks({ message: { message } }: { message: TracedMessage }) {
  const [first, last] = getMessageSlots(message) ?? [];
  if (first === undefined || last === undefined) return null;
  return (
    <>
      <SelectionLink target={{ kind: 'instance', seq: first }}>{first}</SelectionLink>
      {last > first && (
        <>
          {' to '}
          <SelectionLink target={{ kind: 'instance', seq: last }}>{last}</SelectionLink>
        </>
      )}
    </>
  );
}
