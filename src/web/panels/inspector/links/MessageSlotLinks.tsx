import type { TracedMessage } from '#engine/history/runTrace';
import { getMessageSlots } from '#protocols/registry/messages';
import { SelectionLink } from './SelectionLink.tsx';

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
