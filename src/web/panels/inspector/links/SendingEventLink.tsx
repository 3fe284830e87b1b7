import type { TracedMessage } from '#engine/history/runTrace';
import { useNarrationLookup } from '../../../hooks/useVocabulary.ts';
import { SelectionLink } from './SelectionLink.tsx';

/** The headline of the event that sent a message, linked to that event. */
export function SendingEventLink({ message }: { message: TracedMessage }) {
  const narration = useNarrationLookup()(message.sentEventIndex);
  if (!narration) return null;
  return (
    <p className="muted">
      <SelectionLink target={{ kind: 'event', depth: message.sentEventIndex }}>
        {narration.headline}
      </SelectionLink>
    </p>
  );
}
