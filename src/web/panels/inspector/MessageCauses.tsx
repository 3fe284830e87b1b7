import { useSession } from '../../hooks/useSession';
import { MessageLink } from './links/MessageLink';
import { getMessagesByIds } from './quorums';
import { truncateList } from './truncateList';

/** The earlier messages that led to a message, latest first. */
export function MessageCauses({ causes }: { causes: ReadonlySet<number> }) {
  const trace = useSession((state) => state.trace);
  if (causes.size === 0) return null;
  const { shown, more } = truncateList(getMessagesByIds(causes, trace).toReversed());
  return (
    <>
      <h4>Events that caused it</h4>
      <ul className="inspector-links">
        {shown.map((cause) => (
          <li key={cause.id}>
            <MessageLink message={cause} />
          </li>
        ))}
      </ul>
      {more > 0 && <p className="muted">… and {more} earlier ones.</p>}
    </>
  );
}
