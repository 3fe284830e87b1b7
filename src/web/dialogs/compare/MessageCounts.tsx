import type { ReactElement } from 'react';
import {
  getMessagePurpose,
  type MessageKind,
  type MessagePurpose,
  type RunCounters,
} from '#engine/narration/facts/counters';
import { getInspector } from '#protocols/registry/inspectors';
import { toPhrase } from '#protocols/shared/phrase';
import { formatThousands } from '#protocols/shared/ruleText';
import type { MessageCategory } from '#protocols/shared/viewModels';
import { InlineMessageIcon } from '../../design-system/InlineMessageIcon';
import { useSession } from '../../hooks/useSession';
import { usePhraseFormatter } from '../../hooks/useVocabulary';

const PURPOSES: readonly { readonly purpose: MessagePurpose; readonly title: string }[] = [
  { purpose: 'agreement', title: 'Consensus' },
  { purpose: 'heartbeat', title: 'Failure detection' },
  { purpose: 'client', title: 'Clients' },
];

/** A table of message counts for each purpose. */
export function MessageCounts({ counters }: { readonly counters: RunCounters }): ReactElement {
  return (
    <>
      {PURPOSES.map(({ purpose, title }) => (
        <Group key={purpose} title={title} counts={countsOf(counters, purpose)} />
      ))}
      <p className="message-counts-note">
        Lost messages count; copies made on the way, and what a server says to itself, do not.
      </p>
    </>
  );
}

type Count = readonly [kind: MessageKind, count: number];

const countsOf = ({ byKind }: RunCounters, purpose: MessagePurpose): readonly Count[] =>
  [...byKind].filter(([kind]) => getMessagePurpose(kind) === purpose);

function Group({ title, counts }: { title: string; counts: readonly Count[] }) {
  const text = usePhraseFormatter();
  const { iconByMessageKind } = useSession(({ snapshot }) => getInspector(snapshot.protocol));
  // Positive and negative replies are counted together, under the positive icon.
  const iconOf = (kind: MessageKind) => iconByMessageKind?.[kind] ?? (kind as MessageCategory);
  if (counts.length === 0) return null;
  return (
    <table className="message-counts-group">
      <caption className="menu-title">{title}</caption>
      <tbody>
        {counts.map(([kind, count]) => (
          <tr key={kind}>
            <th scope="row">
              <InlineMessageIcon sign={iconOf(kind)} /> {text(toPhrase(kind))}
            </th>
            <td>{formatThousands(count)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
