import { getEventServer } from '#engine/session/views/eventServer';
import { formatAddress } from '#simulator/address';
import { RunText } from '../../components/RunCaption.tsx';
import { formatMs } from '../../design-system/formatMs.ts';
import { usePageSession, useSession } from '../../hooks/useSession.ts';
import { useNarrationLookup, useProtocolTerms } from '../../hooks/useVocabulary.ts';
import { MessageLink } from './links/MessageLink.tsx';
import { SelectionLink } from './links/SelectionLink.tsx';
import { getMessageFields } from './messageFields.ts';
import { truncateList } from './truncateList.ts';
import { WhatIfButtons } from './WhatIfButtons.tsx';

/** Details of one event: what happened, the rules that fired and the messages sent. */
export function EventInspector({ eventIndex }: { eventIndex: number }) {
  const session = usePageSession();
  const cursor = useSession((state) => state.eventIndex);
  const trace = useSession((state) => state.trace);
  const terms = useProtocolTerms();
  const isSelected = useSession(({ selection }) => selection?.kind === 'event');
  const event = session.record.eventAt(eventIndex);
  const narration = useNarrationLookup()(eventIndex);
  const record = session.record.recordAt(eventIndex);
  if (!event) return null;
  const server = getEventServer(eventIndex, trace, session.record);
  const cause = 'wire' in event ? trace.messages[event.wire - 1] : undefined;
  const sent = truncateList(
    record?.posted.flatMap(({ wire: envelope }) => trace.messages[envelope.id - 1] ?? []) ?? [],
  );
  const details = truncateList(narration?.details ?? []);

  return (
    <>
      <h3 className="subject">
        Event {eventIndex}
        <span className="status">{formatMs(event.at)}</span>
      </h3>
      <p className="headline">
        <RunText text={narration?.headline ?? ''} />
      </p>
      {narration?.chosen && narration.chosen !== narration.headline && (
        <p className="chosen">
          ★ <RunText text={narration.chosen} />
        </p>
      )}
      {eventIndex !== cursor && (
        <div className="actions">
          <button
            type="button"
            className="button"
            onClick={() => session.playback.seek(eventIndex)}
          >
            Go to this event
          </button>
        </div>
      )}
      {isSelected && <WhatIfButtons target={{ kind: 'event', depth: eventIndex }} />}
      <dl className="rows">
        {server !== null && (
          <div>
            <dt>at</dt>
            <dd>
              <SelectionLink target={{ kind: 'server', server }}>
                {formatAddress(server)}
              </SelectionLink>
            </dd>
          </div>
        )}
        {cause && (
          <div>
            <dt>message</dt>
            <dd>
              <MessageLink message={cause} />
            </dd>
          </div>
        )}
        {cause &&
          getMessageFields(cause.message, terms).map(([name, value]) => (
            <div key={name}>
              <dt>{name}</dt>
              <dd className="mono">{value}</dd>
            </div>
          ))}
      </dl>
      {narration &&
        (narration.details.length > 1 || narration.details[0]?.text !== narration.headline) && (
          <>
            <h4>Step by step</h4>
            <ol className="details">
              {details.shown.map(({ rule, text }, i) => (
                // biome-ignore lint/suspicious/noArrayIndexKey: a rule can fire twice, and the order is meaningful
                <li key={`${rule} ${i}`}>{text}</li>
              ))}
            </ol>
            <OverflowNote count={details.more} />
          </>
        )}
      {sent.shown.length > 0 && (
        <>
          <h4>Sent</h4>
          <ul className="inspector-links">
            {sent.shown.map((message) => (
              <li key={message.id}>
                <MessageLink message={message} />
              </li>
            ))}
          </ul>
          <OverflowNote count={sent.more} />
        </>
      )}
    </>
  );
}

const OverflowNote = ({ count }: { count: number }) =>
  count > 0 && <p className="muted">… and {count} more.</p>;
